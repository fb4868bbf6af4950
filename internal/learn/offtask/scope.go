// Package offtask finds the changes in a copy of a lab that none of its tasks is about. The checks of a task assume the
// rest of the system as it was: with another load or other neighbours, they prove nothing.
package offtask

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// Change is a difference between a copy and its original.
type Change struct {
	File string
	// Setting is a path such as calls.stock.timeout, or "" if the file is not YAML.
	Setting string
}

func (c Change) String() string {
	if c.Setting == "" {
		return c.File
	}
	return c.Setting + " in " + c.File
}

const composeFile = "compose.yaml"

var (
	// incidental settings of the Compose file do not change how a lab behaves.
	incidental = []string{"name", "x-*", "services.*.ports"}
	// scaling is what `ddsctl lab scale` changes, which is one way to solve a task on the running lab.
	scaling = []string{"services.*.scale", "services.*.deploy.replicas"}
)

// Beyond returns the changes in the given files and in the Compose file that no task allows. A copy collects the
// solutions of all tasks, so it may also have those of others than the one that is checked.
func Beyond(original, copied *labs.Lab, files []string, checked format.Exercise) (changes []Change) {
	for _, file := range slices.Compact(slices.Sorted(slices.Values(slices.Concat(files, []string{composeFile})))) {
		allowed := allowedIn(original.Format, file)
		if checked.Do != nil {
			allowed = append(allowed, scaling...)
		}
		before := read(original, file)
		for _, setting := range differences(before, read(copied, file)) {
			if !slices.ContainsFunc(allowed, func(pattern string) bool { return covers(pattern, setting) }) {
				changes = append(changes, Change{file, before.newPart(setting)})
			}
		}
	}
	return slices.Compact(changes)
}

// allowedIn returns patterns for the settings of a file that may change.
func allowedIn(lab *format.Lab, file string) (patterns []string) {
	if file == composeFile {
		patterns = slices.Clone(incidental)
	}
	for _, ex := range lab.Exercises {
		if ex.Edit == nil || !slices.Contains(ex.Edit.Files, file) {
			continue
		}
		if len(ex.Edit.Settings) == 0 || !isYAML(file) {
			return []string{"*"}
		}
		patterns = append(patterns, ex.Edit.Settings...)
	}
	return patterns
}

// covers reports whether a pattern matches a setting, or a key above it.
func covers(pattern, setting string) bool {
	want, have := strings.Split(pattern, "."), strings.Split(setting, ".")
	return len(want) <= len(have) && slices.EqualFunc(want, have[:len(want)], func(pattern, key string) bool {
		matched, _ := path.Match(pattern, key) // a malformed pattern allows nothing, which `lab test` reports
		return matched || pattern == "*"
	})
}

func differences(before, after settings) []string {
	both := maps.Clone(before)
	maps.Copy(both, after)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(both)), func(name string) bool {
		return slices.Equal(before[name], after[name])
	})
}
