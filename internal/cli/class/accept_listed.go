package class

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/assign"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/console"
)

// settle takes the unusable uploads of some students, or their late or missing work in an assignment, off the list of
// what needs attention. listed has an entry for each student. If one of them is not on it, nothing changes.
func (o classAcceptOptions) settle(ctx context.Context, con *console.Console, c *client.Client, rows []board.Row,
	listed []class.Attention,
) error {
	overview, err := c.Overview(ctx)
	if err != nil {
		return err
	}
	for _, name := range o.assignments {
		if _, err := assign.Named(overview.Assignments, name); err != nil {
			return err
		}
	}
	notes := class.ImportNotes{Uploads: map[string]class.Upload{}, WithoutWork: map[string]string{}}
	var late []class.Acceptance
	var names []string
	for _, row := range rows {
		lines := slices.DeleteFunc(slices.Clone(listed), func(line class.Attention) bool {
			return line.Student != row.ID || !o.settles(line)
		})
		isListed := len(lines) > 0
		if o.withoutUpload {
			isListed = noteUploads(notes, overview, row, !o.undo)
		}
		if !isListed {
			if o.all {
				continue
			}
			return o.notListed(row)
		}
		names = append(names, row.Name)
		for _, line := range lines {
			if line.Kind == missingWork {
				noteWithoutWork(notes, overview, line)
			}
			for _, exercise := range line.Exercises {
				late = append(late, acceptanceOf(row.ID, exercise))
			}
		}
	}
	if err := c.Set(ctx, class.Settings{Notes: &notes}); err != nil {
		return err
	}
	for _, a := range late {
		if err := c.Accept(ctx, a); err != nil {
			return err
		}
	}
	state := "no longer listed"
	if o.undo {
		state = "listed again"
	}
	con.Say("%s: %s", state, cmp.Or(strings.Join(names, ", "), "nobody"))
	return nil
}

// settles reports whether the options confirm late or missing work. Grading without an upload includes the work that
// is missing without it.
func (o classAcceptOptions) settles(line class.Attention) bool {
	if o.withoutUpload {
		return line.Kind == missingWork && !o.undo
	}
	return (line.Kind == lateWork || line.Kind == missingWork) && slices.Contains(o.assignments, line.Assignment)
}

func (o classAcceptOptions) notListed(row board.Row) error {
	if o.withoutUpload {
		return fmt.Errorf("%s has no upload that could not be used", row.Name)
	}
	return fmt.Errorf("%s is not listed with late or missing work for %s", row.Name, strings.Join(o.assignments, ", "))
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
