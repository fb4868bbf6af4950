package incident

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/learn/offtask"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// maxChangedLines limits the lines of each file in the debriefing.
const maxChangedLines = 20

// handOver gives the learner the copy that the lab runs from, which may be nil, and remembers its texts.
func (s *session) handOver(files *labs.Lab) {
	s.files = files
	s.given = s.currentFiles()
}

// currentFiles returns the texts in the learner's copy, without the files that cannot be read.
func (s *session) currentFiles() offtask.Version {
	texts := offtask.Version{}
	if s.files == nil {
		return texts
	}
	_ = fs.WalkDir(os.DirFS(s.files.Source), ".", func(name string, _ fs.DirEntry, _ error) error {
		if text, err := s.files.File(name); err == nil {
			texts[name] = strings.ReplaceAll(string(text), "\r\n", "\n")
		}
		return nil
	})
	return texts
}

// fileOf returns the name of the file in the learner's copy that an edit is about.
func (s *session) fileOf(e labs.Replacement) string {
	return cmp.Or(cases.Substitutes(s.files)[e.File], e.File)
}

// givenWith returns the files that the learner was given, after some edits.
func (s *session) givenWith(edits []labs.Replacement) offtask.Version {
	texts := maps.Clone(s.given)
	for _, e := range edits {
		texts[s.fileOf(e)] = strings.Replace(texts[s.fileOf(e)], e.Old, e.New, 1)
	}
	return texts
}

// editedCost returns a complaint if the lab may be running with other simulated costs than it was given, or "".
func (s *session) editedCost(ctx context.Context) string {
	if s.files == nil {
		return ""
	}
	edited := offtask.EditedCosts(s.given, s.files, s.givenWith(s.Repair()), s.givenWith(s.Rollback()))
	if len(edited) > 0 {
		s.costWasEdited = true
		return fmt.Sprintf("you have changed `%s` in `%s`, which only simulates what real work costs. "+
			"Undo that, and run `ddsctl lab apply`", edited[0].Setting, edited[0].File)
	}
	if s.costWasEdited && s.system.Unapplied(ctx) {
		return "the lab does not run your latest files. Run `ddsctl lab apply`"
	}
	s.costWasEdited = false
	return ""
}

// harmRemains reports whether the learner's files still have all edits of the harmful change.
func (s *session) harmRemains(now offtask.Version) bool {
	undone := func(e labs.Replacement) bool {
		text, given := now[s.fileOf(e)], s.given[s.fileOf(e)]
		return !strings.Contains(text, e.New) || strings.Count(text, e.Old) > strings.Count(given, e.Old)
	}
	return s.Change != nil && !slices.ContainsFunc(s.Change.Edits, undone)
}

// remedies returns the parts of a debriefing that compare the learner's repair with the author's.
func (s *session) remedies() []part {
	ours := part{heading: "A remedy", text: s.Remedy.Text + commands(s.Remedy.Run...)}
	if s.files == nil {
		return []part{ours}
	}
	ours.diff = s.changesIn(s.givenWith(s.Repair()))
	now := s.currentFiles()
	yours := part{heading: "Your change", text: "You have changed none of the files.", diff: s.changesIn(now)}
	if yours.diff != "" {
		yours.text = "A repair is judged only by its symptoms, so compare yours with the remedy."
	}
	if s.harmRemains(now) {
		yours.text = "The harmful change is still in place. " + yours.text
	}
	return []part{yours, ours}
}

// changesIn returns the lines in which a version differs from the files that the learner was given.
func (s *session) changesIn(version offtask.Version) string {
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(s.given)) {
		lines := offtask.ChangedLines(s.given[name], version[name])
		if len(lines) > 0 {
			fmt.Fprintln(&b, name)
		}
		for _, line := range lines[:min(len(lines), maxChangedLines)] {
			fmt.Fprintf(&b, "%s | %s\n", line[:1], line[1:])
		}
		if more := len(lines) - maxChangedLines; more > 0 {
			fmt.Fprintf(&b, "… %d more\n", more)
		}
	}
	return b.String()
}
