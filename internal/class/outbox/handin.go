package outbox

import (
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// This file decides which parts of a student's files go to a class, and says so in words.

// Minimal returns the evidence for an exercise without the text of the files that its checks have read. Of each, it
// keeps the words that decide the check, so the grade stays the same.
func Minimal(ex format.Exercise, e exercise.Evidence) exercise.Evidence {
	checks := ex.Checks()
	e.Checks = slices.Clone(e.Checks)
	for i, sample := range e.Checks {
		e.Checks[i].File = ""
		if sample.Read && i < len(checks) && checks[i].File != nil {
			e.Checks[i].File = excerpt(sample.File, checks[i].File.Match)
			e.Checks[i].ExcerptOf = checks[i].File.Path
		}
	}
	return e
}

// excerpt returns a text that has a line which matches a pattern if, and only if, the file has one. That line keeps
// its number.
func excerpt(file, pattern string) string {
	match, err := regexp.Compile(pattern)
	if err != nil { // the check has no verdict
		return ""
	}

	lines := strings.Split(strings.ReplaceAll(file, "\r\n", "\n"), "\n")
	if i := slices.IndexFunc(lines, match.MatchString); i >= 0 {
		return strings.Repeat("\n", i) + trimmed(lines[i], match.MatchString)
	}
	return trimmed(lines[0], func(line string) bool { return !match.MatchString(line) }) // usually ""
}

// trimmed removes as much from both ends of a line as it can while it still decides.
func trimmed(line string, decides func(string) bool) string {
	kept := []rune(line)
	for step := len(kept); step > 0; { // halving it keeps a long line from taking quadratic time
		step = min(step, len(kept))
		switch start, end := kept[:len(kept)-step], kept[step:]; {
		case decides(string(start)):
			kept = start
		case decides(string(end)):
			kept = end
		default:
			step /= 2
		}
	}
	return string(kept)
}

// Announcement returns what an instructor gets for a task, such as "your retry.py, and no other file". It returns ""
// for an exercise without files.
func Announcement(ex format.Exercise) string {
	if ex.Edit == nil {
		return ""
	}

	var checked []string
	for _, c := range ex.Checks() {
		if c.File != nil {
			checked = append(checked, c.File.Path)
		}
	}
	own := "your " + strings.Join(ex.Edit.Files, ", ")
	if checked = others(checked, ex.Edit.Files); len(checked) > 0 {
		return own + ", " + excerptWords(checked) + ", and nothing else from your files"
	}
	return own + ", and no other file"
}

func excerptWords(names []string) string {
	return "the words that a check looks for in " + strings.Join(names, " and ")
}

// others returns the sorted names without repetitions, and without some known ones.
func others(names, known []string) []string {
	names = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(known, name) })
	slices.Sort(names)
	return slices.Compact(names)
}
