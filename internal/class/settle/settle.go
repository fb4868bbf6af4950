// Package settle takes late work, missing work and unusable uploads off the list of what needs the instructor's
// attention. It changes no points.
package settle

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/assign"
	"github.com/ddsctl/ddsctl/internal/class/attention"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
)

// Request says what to settle.
type Request struct {
	Students []board.Row
	// IsEverybody is set if Students is the whole class. Those who are not listed are then skipped.
	IsEverybody bool
	// Assignments are those whose late or missing work is confirmed.
	Assignments []string
	// WithoutUpload grades the students without their unusable uploads, and Undo lists these again.
	WithoutUpload, Undo bool
}

// Apply settles a request, and returns the students whom it concerns. listed has an entry for each student and reason.
// If a named student is not on it, nothing changes.
func (q Request) Apply(ctx context.Context, c *client.Client, listed []class.Attention) ([]board.Row, error) {
	overview, err := c.Overview(ctx)
	if err != nil {
		return nil, err
	}
	for _, name := range q.Assignments {
		if _, err := assign.Named(overview.Assignments, name); err != nil {
			return nil, err
		}
	}

	p, err := q.plan(overview, listed)
	if err != nil {
		return nil, err
	}

	if err := c.Set(ctx, class.Settings{Notes: &p.notes}); err != nil {
		return nil, err
	}
	for _, a := range p.late {
		if err := c.Accept(ctx, a); err != nil {
			return nil, err
		}
	}
	return p.students, nil
}

// plan is what a request stores.
type plan struct {
	students []board.Row
	notes    class.ImportNotes
	late     []class.Acceptance
}

func (q Request) plan(overview class.Overview, listed []class.Attention) (plan, error) {
	p := plan{notes: class.ImportNotes{Uploads: map[string]class.Upload{}, WithoutWork: map[string]string{}}}
	for _, row := range q.Students {
		lines := slices.DeleteFunc(slices.Clone(listed), func(line class.Attention) bool {
			return line.Student != row.ID || !q.settles(line)
		})
		isListed := len(lines) > 0
		if q.WithoutUpload {
			isListed = noteUploads(p.notes, overview, row, !q.Undo)
		}
		if !isListed && q.IsEverybody {
			continue
		}
		if !isListed {
			return p, q.notListed(row)
		}

		p.students = append(p.students, row)
		for _, line := range lines {
			if attention.Kind(line.Kind) == attention.Missing {
				noteWithoutWork(p.notes, overview, line)
			}
			for _, name := range line.Exercises {
				p.late = append(p.late, class.AcceptanceOf(row.ID, name))
			}
		}
	}
	return p, nil
}

// settles reports whether the request confirms late or missing work. Grading without an upload includes the work that
// is missing without it.
func (q Request) settles(line class.Attention) bool {
	kind := attention.Kind(line.Kind)
	if q.WithoutUpload {
		return kind == attention.Missing && !q.Undo
	}
	return (kind == attention.Late || kind == attention.Missing) && slices.Contains(q.Assignments, line.Assignment)
}

func (q Request) notListed(row board.Row) error {
	if q.WithoutUpload {
		return fmt.Errorf("%s has no upload that could not be used", row.Label())
	}
	return fmt.Errorf("%s is not listed with late or missing work for %s",
		row.Label(), strings.Join(q.Assignments, ", "))
}

// noteUploads notes whether a student's unusable uploads are settled. It reports whether there are any.
func noteUploads(notes class.ImportNotes, overview class.Overview, row board.Row, isSettled bool) (found bool) {
	for _, s := range overview.Students {
		if s.Upload != nil && cmp.Or(s.MergedInto, s.ID) == row.ID {
			s.Upload.Settled, found = isSettled, true
			notes.Uploads[s.ID] = *s.Upload
		}
	}
	return found
}

// noteWithoutWork notes that a student is graded without the missing work of an entry.
func noteWithoutWork(notes class.ImportNotes, overview class.Overview, line class.Attention) {
	for _, s := range overview.Students {
		if s.ID == line.Student {
			others := cmp.Or(notes.WithoutWork[s.ID], s.WithoutWork)
			notes.WithoutWork[s.ID] = strings.TrimSpace(others + " " + line.Assignment)
		}
	}
}
