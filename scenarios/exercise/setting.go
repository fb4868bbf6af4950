package exercise

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Setting is the state of the lab that an exercise is about.
type Setting struct {
	// Variant is the variant that must be running, or "" for none.
	Variant string
	// Solution is the task with files whose solution must be running in the learner's copy. If it is "", a number is measured with the lab's
	// original files.
	Solution string
}

// SettingOf returns the state of the lab that an exercise is about. A question that needs a task with files is about the solution of that task.
func SettingOf(ex format.Exercise, all []format.Exercise) Setting {
	s := Setting{Variant: ex.Variant}
	if ex.Predict == nil {
		return s
	}
	for _, other := range all {
		if other.Edit != nil && slices.Contains(ex.Needs, other.ID) {
			s.Solution = other.ID
		}
	}
	return s
}

// Obstacles describes what may be in the way of a task in the running lab. variant is the one that the lab runs.
func Obstacles(ex format.Exercise, variant string, faults []telemetry.Fault) []string {
	var found []string
	switch {
	case variant == ex.Variant:
	case ex.Variant == "":
		found = append(found, fmt.Sprintf("the lab is running its variant %s", variant))
	default:
		found = append(found, fmt.Sprintf("the task is about the variant %s, which is not running", ex.Variant))
	}
	var active []string
	for _, f := range faults {
		active = append(active, strings.TrimSpace(f.Kind+" "+f.Target))
	}
	if len(active) > 0 {
		found = append(found, "active faults: "+strings.Join(active, ", "))
	}
	return found
}

// SolutionChanged returns the files that have changed since the evidence for a task with files was collected.
func (e Evidence) SolutionChanged(folder fs.FS) []string {
	var changed []string
	for name, was := range e.Files {
		if fingerprints(folder, []string{name})[name] != was {
			changed = append(changed, name)
		}
	}
	slices.Sort(changed)
	return changed
}

// fingerprints returns a hash of each file. A file that cannot be read has none.
func fingerprints(folder fs.FS, names []string) map[string]string {
	sums := map[string]string{}
	for _, name := range names {
		if text, err := userfile.ReadIn(folder, name, userfile.Data); err == nil {
			sum := sha256.Sum256(text)
			sums[name] = hex.EncodeToString(sum[:])
		}
	}
	return sums
}
