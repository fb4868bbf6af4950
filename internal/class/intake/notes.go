package intake

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

func (r Result) isUsable() bool { return r.Outcome == Imported || r.Outcome == Repeated }

// Notes returns what the class must remember of an import, and the lines for unusable uploads whose student is unknown.
func (p *Planner) Notes(results []Result) (notes class.ImportNotes, unknown []class.Attention) {
	notes = class.ImportNotes{Uploads: map[string]class.Upload{}, Collected: p.collected(results)}
	notes.Uploaded = map[string]time.Time{}
	byStudent, bySender := map[string][]Result{}, map[string][]Result{}
	for _, r := range results {
		if r.isUsable() {
			notes.Uploaded[r.about] = p.options.Now
		}
		if r.about != "" {
			byStudent[r.about] = append(byStudent[r.about], r)
		}
		if r.uploader != "" && r.uploader != r.about { // importing it settles the line of whoever has uploaded it
			byStudent[r.uploader] = append(byStudent[r.uploader], r)
		}
		if r.Sender != "" {
			bySender[r.Sender] = append(bySender[r.Sender], r)
		}
	}
	for id, own := range byStudent {
		if upload, changed := uploadOf(p.students[id].Upload, own); changed {
			notes.Uploads[id] = upload
		}
	}
	for _, r := range results {
		hasNothing := r.Sender != "" && !slices.ContainsFunc(bySender[r.Sender], Result.isUsable)
		if r.about == "" && (r.Outcome == Refused || r.Outcome == Skipped && hasNothing) {
			unknown = append(unknown, class.Attention{
				Name: r.Sender, Kind: "upload", What: "could not use " + r.File,
				Why: r.Why + "; the class cannot tell whose file it is, so only this import lists it",
			})
		}
	}
	return notes, unknown
}

// uploadOf returns the note about a student's files in an import, and whether it replaces the old one, which may be
// nil. Other files beside a work file, such as a report, are no problem.
func uploadOf(old *class.Upload, files []Result) (u class.Upload, changed bool) {
	hasUsable := slices.ContainsFunc(files, Result.isUsable)
	var reasons, identity []string
	for _, r := range files {
		if r.isUsable() || r.Outcome == Skipped && hasUsable || len(u.Files) == maxNoted {
			continue
		}
		u.Files = append(u.Files, r.File)
		identity = append(identity, fmt.Sprint(r.File, r.size))
		if !slices.Contains(reasons, r.Why) {
			reasons = append(reasons, r.Why)
			u.Choices = append(u.Choices, r.choices...)
		}
	}
	if len(u.Files) > 0 {
		u.Why, u.Digest = strings.Join(reasons, "; "), class.Digest([]byte(strings.Join(identity, "\n")))
		if len(u.Choices) == 0 {
			again := class.Choice{To: "when the student has sent a new FILE", Command: "ddsctl class import FILE"}
			u.Choices = append(u.Choices, again)
		}
		return u, old == nil || old.Digest != u.Digest
	}
	if old == nil || old.Settled {
		return u, false
	}
	u = *old
	u.Settled = slices.ContainsFunc(files, func(r Result) bool { // last week's file again settles nothing
		return r.Outcome == Imported || r.isUsable() && slices.Contains(old.Files, r.File)
	})
	return u, u.Settled
}

// maxNoted is the number of a student's unusable files that the class remembers.
const maxNoted = 5

// collected returns the assignments whose uploads an import has collected: they are over, and at least half of the
// students in a download from the course system have work for them. For other files, it takes half of the class, so
// that a few mailed ones do not make the download late.
func (p *Planner) collected(results []Result) map[string]time.Time {
	everybody := len(p.enrolled)
	usable := slices.DeleteFunc(slices.Clone(results), func(r Result) bool { return !r.isUsable() })
	if slices.ContainsFunc(usable, func(r Result) bool { return r.isDownload }) {
		usable = slices.DeleteFunc(usable, func(r Result) bool { return !r.isDownload })
		everybody = countStudents(usable, func(Result) bool { return true })
	}
	found := map[string]time.Time{}
	for _, a := range p.class.Assignments {
		some := countStudents(usable, func(r Result) bool { return slices.Contains(r.assignments, a.Name) })
		if p.isOver(a) && some > 0 && 2*some >= everybody {
			found[a.Name] = p.options.Now
		}
	}
	return found
}

func countStudents(results []Result, matches func(Result) bool) int {
	students := map[string]bool{}
	for _, r := range results {
		if matches(r) {
			students[r.about] = true
		}
	}
	return len(students)
}

// Ambiguous returns the assignments to which the instructor's time was not applied, because several are over.
func (p *Planner) Ambiguous() []string { return slices.Sorted(maps.Keys(p.ambiguous)) }
