package class

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// rosterChange changes students of a class. Each method finds all of them before it changes the first one.
type rosterChange struct {
	con  *console.Console
	c    *client.Client
	view board.View
	yes  bool
}

// agreed asks a question, unless --yes has answered it.
func (r rosterChange) agreed(ctx context.Context, question string) (bool, error) {
	if r.yes {
		return true, nil
	}
	return r.con.Confirm(ctx, question, "add --yes to remove the students and everything they submitted")
}

func (r rosterChange) rename(ctx context.Context, old, names []string) error {
	rows, err := r.view.EachNamed(old)
	for i, row := range rows {
		if err := r.c.Rename(ctx, row.ID, names[i]); err != nil {
			return err
		}
		r.con.Say("%s is now called %s", row.Name, names[i])
	}
	return err
}

func (r rosterChange) remove(ctx context.Context, names []string) error {
	rows, err := r.view.AllNamed(names)
	for _, row := range rows {
		work := plural.Count(row.Submissions, "submission")
		agreed, err := r.agreed(ctx, fmt.Sprintf("remove %s and everything they submitted (%s)?", row.Label(), work))
		if err != nil {
			return err
		}
		if !agreed {
			continue
		}
		if err := r.c.Remove(ctx, row.ID); err != nil {
			return err
		}
		r.con.Say("removed %s with %s", row.Label(), work)
	}
	return err
}

// newSecret is what `class roster --reset -o json` prints: one object, or a list for several students.
type newSecret struct {
	ID     string `json:"id"`
	Secret string `json:"secret"`
}

func (r rosterChange) reset(ctx context.Context, names []string) error {
	rows, err := r.view.AllNamed(names)
	var secrets []newSecret
	var table [][]string
	for _, row := range rows {
		var joined class.Joined
		if joined, err = r.c.Reset(ctx, row.ID); err != nil {
			break // the secrets so far must still be printed
		}
		r.con.Say("%s can use it with: ddsctl class join LINK --as %s\nor use the personal link once more",
			row.Name, row.ID)
		secrets = append(secrets, newSecret{joined.ID, joined.Secret})
		table = append(table, []string{joined.ID, joined.Secret})
	}
	if len(secrets) == 0 {
		return err
	}
	var printed any = secrets
	if len(names) == 1 {
		printed = secrets[0]
	}
	return errors.Join(err, r.con.Print(printed, []string{"ID", "SECRET"}, table))
}

func (r rosterChange) drop(ctx context.Context, names []string) error {
	rows, err := r.view.AllNamed(names)
	for _, row := range rows {
		if err := r.c.Drop(ctx, row.ID); err != nil {
			return err
		}
		r.con.Say("%s is dropped, and the work stays; to take it back: ddsctl class roster --readmit %s",
			row.Name, quote.Words(row.Name))
	}
	return err
}

func (r rosterChange) readmit(ctx context.Context, names []string) error {
	rows, err := r.view.AllNamed(names)
	for _, row := range rows {
		if err := r.c.Readmit(ctx, row.ID); err != nil {
			return err
		}
		r.con.Say("%s is in the class, with %s of %d points", row.Name, console.Points(row.Points), row.Worth)
	}
	return err
}

func (r rosterChange) merge(ctx context.Context, duplicates, kept []string) error {
	rows, err := r.view.EachNamed(slices.Concat(duplicates, kept))
	if err != nil {
		return err
	}
	for i := range duplicates {
		from, into := rows[i], rows[len(duplicates)+i]
		if err := r.c.Merge(ctx, from.ID, into.ID); err != nil {
			return err
		}
		now, err := r.c.Student(ctx, into.ID)
		if err != nil {
			return err
		}
		r.con.Say("the work of %s now counts for %s, who has %s of %d points\n"+
			"to take it back: ddsctl class roster --unmerge %s",
			from.Name, into.Name, console.Points(now.Points), now.Worth, from.ID)
	}
	return nil
}

func (r rosterChange) unmerge(ctx context.Context, names []string) error {
	var merged board.View
	for _, row := range slices.Concat(r.view.Students, r.view.Dropped) {
		for _, other := range row.Merged {
			merged.Students = append(merged.Students, board.Row{ID: other.ID, Name: other.Name})
		}
	}
	rows, err := merged.AllNamed(names)
	if err != nil {
		var known []string
		for _, row := range merged.Students {
			known = append(known, row.Name+" ("+row.ID+")")
		}
		return fmt.Errorf("--unmerge needs a record that was merged; these are: %s",
			cmp.Or(strings.Join(known, ", "), "none"))
	}
	for _, row := range rows {
		if err := r.c.Separate(ctx, row.ID); err != nil {
			return err
		}
		r.con.Say("%s is a student of their own again, with what that record has submitted", row.Name)
	}
	return nil
}
