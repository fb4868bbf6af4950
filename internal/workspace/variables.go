package workspace

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// SayTraffic says what the user should know before workloads start: their warnings, and which environment variables
// they send where, because their files may be a stranger's.
func SayTraffic(con *console.Console, specs ...workload.Spec) {
	for _, spec := range specs {
		if note := variablesNote(spec); note != "" {
			con.Say("%s", note)
		}
		for _, warning := range spec.Warnings() {
			con.Warn("workload " + spec.WithDefaults().Name + ": " + warning)
		}
	}
}

// variablesNote returns "" if the workload has no variables.
func variablesNote(spec workload.Spec) string {
	names := slices.DeleteFunc(spec.Variables(), func(name string) bool { return spec.Inputs.Variables[name] == "" })
	if len(names) == 0 {
		return ""
	}
	var hosts []string
	for _, address := range spec.Target {
		if target, err := workload.ParseTarget(address); err == nil {
			hosts = append(hosts, target.Address())
		}
	}
	note := "note: the traffic sends $" + strings.Join(names, ", $")
	if len(hosts) > 0 {
		note += " to " + strings.Join(hosts, ", ")
	}
	return note
}
