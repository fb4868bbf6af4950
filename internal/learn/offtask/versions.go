package offtask

import (
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/diff"
)

// Files are the files of a lab.
type Files interface {
	File(name string) ([]byte, error)
}

// Version has the texts that the files of a lab had at one time, by their names.
type Version map[string]string

// File implements Files.
func (v Version) File(name string) ([]byte, error) {
	text, ok := v[name]
	if !ok {
		return nil, fs.ErrNotExist
	}
	return []byte(text), nil
}

// costs are the settings with which the programs in labs simulate work and failures. A real system has none of them.
var costs = []string{
	"services.*.command.--latency", "services.*.command.--load", "services.*.command.--errors",
	"services.*.command.--lose", "work", "latency", "slow",
}

// EditedCosts returns the simulated costs that differ between the given version and the edited one. Like a task, a
// solution allows the settings that it changes itself. A cost may also get back its value of an earlier version.
func EditedCosts(given Version, edited, solved, earlier Files) (changes []Change) {
	for _, file := range slices.Sorted(maps.Keys(given)) {
		before, after := read(given, file), read(edited, file)
		for _, setting := range differences(before, after) {
			isCost := slices.ContainsFunc(costs, func(pattern string) bool { return covers(pattern, setting) })
			serviceIsGone := file == composeFile && after.newPart(setting) != setting
			if !isCost || before[setting] == nil || serviceIsGone {
				continue
			}
			allowed := !slices.Equal(before[setting], read(solved, file)[setting])
			if !allowed && !slices.Equal(after[setting], read(earlier, file)[setting]) {
				changes = append(changes, Change{file, setting})
			}
		}
	}
	return changes
}

// ChangedLines returns the lines that only the first text has, each after a minus, and those that only the second one
// has, after a plus.
func ChangedLines(before, after string) []string {
	const header = 3 // lines
	whole := func(text string) []byte {
		return []byte(strings.TrimRight(strings.ReplaceAll(text, "\r", ""), "\n") + "\n")
	}
	lines := strings.Split(string(diff.Diff("", whole(before), "", whole(after))), "\n")
	return slices.DeleteFunc(lines[min(header, len(lines)):], func(line string) bool {
		return !strings.HasPrefix(line, "-") && !strings.HasPrefix(line, "+")
	})
}
