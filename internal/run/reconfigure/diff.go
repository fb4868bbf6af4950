package reconfigure

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/offtask"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/extension"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// diff returns the lines in which the configuration files, the services and the requests of two labs differ, after the
// changed lines of bind-mounted files. Comments only count if nothing else has changed.
func diff(before, after *labs.Lab, mountedLines ...trylist.Line) []trylist.Line {
	lines := slices.Clone(mountedLines)
	for _, name := range slices.Sorted(maps.Keys(after.Project.Configs)) {
		if _, existed := before.Project.Configs[name]; existed {
			where := filepath.Base(cmp.Or(after.Project.Configs[name].File, name))
			lines = append(lines, changedLines(where, configText(before, name), configText(after, name))...)
		}
	}

	names := slices.Concat(before.Project.ServiceNames(), after.Project.ServiceNames())
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		_, existed := before.Project.Services[name]
		_, exists := after.Project.Services[name]
		if existed && exists {
			lines = append(lines, changedLines(name, serviceSettings(before, name), serviceSettings(after, name))...)
		} else {
			lines = append(lines, trylist.Line{Where: "services", Added: exists, Text: name})
		}
	}

	lines = append(lines, changedLines("workloads", requestsOf(before.Workloads()), requestsOf(after.Workloads()))...)

	if settings := slices.DeleteFunc(slices.Clone(lines), isComment); len(settings) > 0 {
		return settings
	}
	return lines
}

func isComment(l trylist.Line) bool {
	isHashed := strings.HasPrefix(l.Text, "#") && !strings.HasPrefix(l.Text, "#!")
	return isHashed || strings.HasPrefix(l.Text, "//") || strings.HasPrefix(l.Text, "-- ")
}

func changedLines(where, before, after string) (lines []trylist.Line) {
	for _, line := range offtask.ChangedLines(before, after) {
		if text := strings.Join(strings.Fields(line[1:]), " "); text != "" {
			lines = append(lines, trylist.Line{Where: where, Added: line[0] == '+', Text: text})
		}
	}
	return lines
}

// requestsOf returns a line for each address, rate and body of some workloads.
func requestsOf(workloads []workload.Spec) string {
	var text strings.Builder
	for _, w := range workloads {
		fmt.Fprintf(&text, "target: %s\n", strings.Join(w.Target, ", "))
		if w.Arrival.Rate > 0 {
			fmt.Fprintf(&text, "rate: %g\n", w.Arrival.Rate)
		}
		for _, operation := range slices.Concat(w.Mix, w.Steps) {
			if operation.Path != "" {
				fmt.Fprintf(&text, "path: %s\n", operation.Path)
			}
			if operation.Body != "" {
				fmt.Fprintf(&text, "body: %s\n", operation.Body)
			}
		}
	}
	return text.String()
}

func configText(lab *labs.Lab, name string) string {
	return lab.Project.Configs[name].Content + string(lab.Contents[plan.ConfigKey(name)])
}

// serviceSettings returns the settings of a service without the CPU limit that ddsctl adds to a learner's program.
func serviceSettings(lab *labs.Lab, name string) string {
	service := lab.Project.Services[name]
	if extension.Has(service, extension.OptionalCPULimit) {
		service.CPUS = 0
	}
	return settingsOf(service, lab.Project.WorkingDir)
}

// settingsOf returns a line for each setting in a part of a project, after its Compose files were merged. Paths in the
// project's folder are relative to it.
func settingsOf(part any, folder string) string {
	var tree any
	text, _ := json.Marshal(part) // a project that was loaded has only plain values
	_ = json.Unmarshal(text, &tree)
	inFolder := strings.NewReplacer(": "+folder+"\n", ": .\n", ": "+folder+string(filepath.Separator), ": ./")
	return inFolder.Replace(settingsText("", tree))
}

func settingsText(path string, value any) string {
	var text strings.Builder
	switch value := value.(type) {
	case nil:
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			text.WriteString(settingsText(strings.TrimPrefix(path+"."+key, "."), value[key]))
		}
	case []any:
		var words []string
		for _, item := range value {
			if word, isWord := item.(string); isWord {
				words = append(words, word)
			} else {
				text.WriteString(settingsText(path, item))
			}
		}
		if words != nil {
			text.WriteString(settingsText(path, strings.Join(words, " ")))
		}
	default:
		fmt.Fprintf(&text, "%s: %v\n", path, value)
	}
	return text.String()
}
