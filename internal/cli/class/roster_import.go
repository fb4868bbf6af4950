package class

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/class/roster"
	"github.com/ddsctl/ddsctl/internal/console"
)

// rosterFile is a list of students, with the notes on how it was read.
type rosterFile struct {
	students []class.Listed
	notes    []string
}

// readRosters reads several files as one list.
func readRosters(con *console.Console, files []string) (all rosterFile, err error) {
	var lists [][]class.Listed
	for _, file := range files {
		one, err := readRoster(con, file)
		if err != nil || len(files) == 1 {
			return one, err
		}
		lists = append(lists, one.students)
		for _, note := range one.notes {
			all.notes = append(all.notes, file+": "+note)
		}
	}
	if len(lists) == 0 {
		return all, nil
	}
	if all.students, err = roster.Combine(lists...); err != nil {
		return all, fmt.Errorf("%s: %w", strings.Join(files, ", "), err)
	}
	return all, nil
}

func readRoster(con *console.Console, file string) (rosterFile, error) {
	in := con.Stdin
	if file != "-" {
		opened, err := os.Open(file)
		if err != nil {
			return rosterFile{}, fmt.Errorf("read the list of students: %w", err)
		}
		defer func() { _ = opened.Close() }()
		in = opened
	}
	text, err := io.ReadAll(io.LimitReader(in, roster.MaxFile+1))
	if err != nil {
		return rosterFile{}, fmt.Errorf("read the list of students: %w", err)
	}
	list, notes, err := roster.ReadWithNotes(text)
	if err != nil {
		return rosterFile{}, fmt.Errorf("%s: %w", file, err)
	}
	return rosterFile{list, notes}, nil
}

// importRoster imports a list of students. It can change grades, because groups have extensions and excuses.
func importRoster(ctx context.Context, con *console.Console, c *client.Client, list rosterFile,
	o classRosterOptions,
) error {
	if !o.dryRun {
		return o.apply(ctx, con, c, func(con *console.Console, c *client.Client, _ board.Export) error {
			return classImport(ctx, con, c, list, o)
		})
	}
	if err := classImport(ctx, con, c, list, o); err != nil {
		return err
	}
	err := o.apply(ctx, con, c, func(_ *console.Console, copied *client.Client, _ board.Export) error {
		_, err := copied.Import(ctx, class.RosterRequest{Students: list.students, Match: o.match})
		return err
	})
	if errors.Is(err, host.ErrNoCopy) {
		con.Warn(err.Error())
		return nil
	}
	return err
}

func classImport(ctx context.Context, con *console.Console, c *client.Client, list rosterFile,
	o classRosterOptions,
) error {
	report, err := c.Import(ctx, class.RosterRequest{Students: list.students, DryRun: o.dryRun, Match: o.match})
	if err != nil {
		return err
	}
	rows := [][]string{}
	for _, one := range report.Added {
		rows = append(rows, []string{fmt.Sprint(one.Line), "add", one.Name, board.Identifiers(one.Number, one.Accounts),
			one.Email, one.Group})
	}
	for _, one := range report.Changed {
		rows = append(rows, []string{fmt.Sprint(one.Line), "change " + strings.Join(one.What, ", "), one.Name,
			board.Identifiers(one.Number, one.Accounts), one.Email, one.Group})
	}
	if err := con.Print(report, []string{"LINE", "CHANGE", "STUDENT", "NUMBER", "E-MAIL", "GROUP"}, rows); err != nil {
		return err
	}
	did := "added %d, changed %d, unchanged %d"
	if o.dryRun {
		did = "nothing was changed yet; without --dry-run: add %d, change %d, leave %d unchanged"
	}
	con.Say(did, len(report.Added), len(report.Changed), report.Same)
	for _, note := range list.notes {
		con.Say("note: %s", note)
	}
	if len(report.Others) > 0 {
		con.Say("not in the file, and still in the class: %s", strings.Join(report.Others, ", "))
	}
	if len(report.Dropped) > 0 {
		con.Say("in the file, but dropped until you use --readmit: %s", strings.Join(report.Dropped, ", "))
	}
	if len(report.Added) > 0 && !o.dryRun {
		con.Say("they join with the file of `ddsctl class assign --file class.ddsctl`, " +
			"or on a server with `ddsctl class link --students`")
	}
	return nil
}
