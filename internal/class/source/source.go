// Package source gets the code that students have submitted out of their evidence, and shows it to the instructor.
// Names and texts come from students, so none of them can control a terminal or leave a folder.
package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/attempts"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/taught"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// Solution is the source of one attempt at an exercise.
type Solution struct {
	board.Mark
	attempt attempts.Attempt
	// tag tells the student from others with the same name. It is "" if there are none.
	tag   string
	files []exercise.SourceFile
}

// Query selects source.
type Query struct {
	Students []board.Row
	// What is a lab, a LAB/EXERCISE or an assignment.
	What string
	// Diff replaces the text of each file with its changes to the file that students start with.
	Diff bool
}

// Find returns the source that a query selects among some grades, and the names of the students who have none.
func Find(ctx context.Context, con *console.Console, c *client.Client, grades board.Export, q Query,
) (found []Solution, without []string, err error) {
	r := reader{con: con, client: c, labs: taught.NewLabs(ctx, c), diff: q.Diff, tags: map[string]string{}}
	for _, row := range q.Students {
		r.tags[row.ID] = row.Tag
	}
	isNamed, err := r.resolve(ctx, q.What, grades)
	if err != nil {
		return nil, nil, err
	}

	for _, row := range q.Students {
		own, err := r.solutions(ctx, marksOf(grades.Marks, row.ID, isNamed))
		if err != nil {
			return nil, nil, err
		}
		found = append(found, own...)
		if len(own) == 0 {
			without = append(without, row.Label())
		}
	}
	return found, without, nil
}

// marksOf returns those of a student's marks that are named and have an attempt, the one with the latest grade first.
func marksOf(all []board.Mark, student string, isNamed func(board.Mark) bool) (marks []board.Mark) {
	for _, m := range all {
		if m.Student == student && isNamed(m) && len(attempts.Of(m)) > 0 {
			marks = append(marks, m)
		}
	}

	when := func(m board.Mark) time.Time { return *cmp.Or(m.Passed, &attempts.Of(m)[0].Received) }
	slices.SortStableFunc(marks, func(a, b board.Mark) int { return when(b).Compare(when(a)) })
	return marks
}

// reader gets the source from the evidence of marks.
type reader struct {
	con    *console.Console
	client *client.Client
	labs   taught.Labs
	tags   map[string]string // by student
	diff   bool              // the files contain their changes, instead of their text
}

// solutions returns the source of each task among a student's marks. Of a program, it returns the first stage or round
// that has passed, and one before it that has not.
func (r reader) solutions(ctx context.Context, marks []board.Mark) (found []Solution, err error) {
	for _, m := range marks {
		lab, err := r.labs.Lab(ctx, m.Lab)
		if err != nil {
			return nil, err
		}
		replacesIt := func(s Solution) bool { return s.Lab == m.Lab && (s.Passed != nil || m.Passed == nil) }
		if !lab.HasSource(m.Exercise) || (lab.IsProgram && slices.ContainsFunc(found, replacesIt)) {
			continue
		}

		versions, err := r.versions(ctx, lab, m)
		if err != nil {
			return nil, err
		}
		found = append(found, versions...)
	}
	return found, nil
}

// versions returns the source that has earned a mark, and a later one if it differs.
func (r reader) versions(ctx context.Context, lab taught.Lab, m board.Mark) (found []Solution, err error) {
	var earlier []exercise.SourceFile
	for _, a := range attempts.Of(m) {
		s := Solution{Mark: m, attempt: a, tag: r.tags[m.Student]}
		files, version, err := r.files(ctx, s)
		if err != nil {
			return nil, err
		}
		if len(files) == 0 || slices.Equal(files, earlier) {
			continue
		}
		s.files, earlier = files, files

		if r.diff && version != lab.Version {
			r.con.Warn(fmt.Sprintf("%s used an earlier version of %s, so the diff also shows the lab's own changes",
				s.student(), m.Lab))
		}
		if r.diff {
			s.files = ChangesTo(lab, files)
		}
		found = append(found, s)
	}
	return found, nil
}

// files returns the source of an attempt, and the version of its lab. If it has none that can be shown, it says why.
func (r reader) files(ctx context.Context, s Solution) (_ []exercise.SourceFile, version string, err error) {
	verb := "tried"
	if s.attempt.Passed {
		verb = "passed"
	}
	did := fmt.Sprintf("%s %s %s/%s", s.student(), verb, s.Lab, s.Exercise)

	s.Evidence = s.attempt.Evidence
	text, err := r.client.Evidence(ctx, s.Mark)
	refusal, isRefused := errors.AsType[*client.Refusal](err)
	if isRefused && refusal.Status == http.StatusNotFound {
		r.con.Say("%s, but the class does not have the evidence", did)
		return nil, "", nil
	}
	if _, isUnreached := errors.AsType[net.Error](err); isRefused || isUnreached {
		return nil, "", fmt.Errorf("get the evidence of %s for %s/%s: %w", s.student(), s.Lab, s.Exercise, err)
	}

	var files []exercise.SourceFile
	if err == nil { // one student's damaged evidence does not hide the work of the others
		files, err = exercise.SourceIn(text)
	}
	switch {
	case errors.Is(err, exercise.ErrNoSource):
		r.con.Say("%s, but the evidence has no source: an older ddsctl did not submit it", did)
	case err != nil:
		r.con.Say("%s, but the source cannot be shown: %s", did, visible(err.Error()))
	}
	return files, exercise.LabVersionOf(text), nil
}
