package explore

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// Explored is a lab that has been explored.
type Explored struct {
	Definition    *labs.Lab // may be nil
	Slug, Project string
	Attached      bool
}

// ForTests returns what the scenarios in a folder need to repeat the faults of an exploration with this traffic.
func (e Explored) ForTests(folder string, traffic []workload.Spec, options Options) Setup {
	s := Setup{Lab: e.Project, Workloads: traffic, Options: options}
	if e.Definition == nil || e.Definition.Source == "" {
		return s
	}
	s.Lab, s.Variant = e.Slug, e.Definition.Variant
	if e.Definition.Source != labs.SourceCatalogue {
		s.Lab = relativeTo(folder, e.Definition.Source)
	}
	// Tests run without preparation if they leave workloads with a password or a CSV file to the lab that starts them
	// anyway.
	declared, _ := DeclaredTraffic(e.Definition)
	if !e.Attached && slices.Equal(encoded(declared), encoded(traffic)) && slices.ContainsFunc(declared, needsLab) {
		s.Workloads = nil
	}
	return s
}

// needsLab reports whether a workload has a part that is in the lab's folder, and must not be copied from there.
func needsLab(s workload.Spec) bool {
	return s.CSV != "" || !slices.Equal(s.Variables(), s.WithoutSecrets().Variables())
}

// encoded returns workloads in a form that can be compared.
func encoded(specs []workload.Spec) []string {
	all := make([]string, len(specs))
	for i, s := range specs {
		text, _ := json.Marshal(s.WithDefaults()) // cannot fail: they have been sent as JSON
		all[i] = string(text)
	}
	return slices.Sorted(slices.Values(all))
}

// relativeTo returns the path of a lab's folder from the folder with the scenarios.
func relativeTo(dir, lab string) string {
	if info, err := os.Stat(lab); err == nil && !info.IsDir() {
		lab = filepath.Dir(lab)
	}
	from, err := filepath.Abs(dir)
	if err != nil {
		return lab
	}
	path, err := filepath.Rel(from, lab)
	if err != nil {
		return lab
	}
	if path = filepath.ToSlash(path); !strings.HasPrefix(path, ".") {
		path = "./" + path
	}
	return path
}
