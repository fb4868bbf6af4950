package class

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/gradechange"
	"github.com/ddsctl/ddsctl/internal/class/intake"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/plural"
)

// importReport is what an import has done.
type importReport struct {
	files []intake.Result
	// before and after are the grades. They are empty if a trial could not grade the files.
	before, after board.Export
	// unknown has the unusable uploads that belong to no student of the class.
	unknown []class.Attention
	// ambiguous lists the assignments that --received may have been meant for.
	ambiguous []string
}

func (r importReport) print(con *console.Console, o classImportOptions) error {
	rows := [][]string{}
	count := map[intake.Outcome]int{}
	for _, f := range r.files {
		count[f.Outcome]++
		last := "-"
		if f.Outcome == intake.Imported {
			last = f.Last.Local().Format("2006-01-02 15:04")
		}
		rows = append(rows, []string{cmp.Or(f.Name, "-"), string(f.Outcome), last, f.File})
	}
	if err := con.Print(r.files, []string{"STUDENT", "RESULT", "LAST WORK", "FILE"}, rows); err != nil {
		return err
	}
	for _, f := range r.files {
		if f.Outcome == intake.Refused || f.Outcome == intake.Skipped {
			con.Say("%s %s: %s", f.Outcome, f.File, f.Why)
		}
	}
	summary := "imported %d, repeated %d, refused %d, skipped %d"
	if o.dryRun {
		summary = "nothing was changed yet; without --dry-run: " + summary
	}
	con.Say(summary, count[intake.Imported], count[intake.Repeated], count[intake.Refused], count[intake.Skipped])
	r.sayUnverified(con)
	if r.after.Attention != nil {
		r.sayTimes(con, o, count[intake.Imported] > 0)
		r.sayChanges(con, o.dryRun)
		if o.dryRun {
			con.Say("\nafter the import:")
		}
		sayAttention(con, o.data, slices.Concat(r.after.ByReason, r.unknown))
	}
	if count[intake.Skipped] == len(r.files) {
		return hint.Wrap(errors.New("there is no file of `ddsctl class submit` to import"),
			"name the archive from your LMS; for a list of students, use `ddsctl class roster --import FILE`")
	}
	return exit.UnmetUnless(count[intake.Refused] == 0)
}

func (r importReport) sayUnverified(con *console.Console) {
	var lines []string
	for _, f := range r.files {
		if f.Outcome == intake.Imported && !f.Verified {
			lines = append(lines, fmt.Sprintf("  %s, with the work of %s", f.File, f.Name))
		}
	}
	if len(lines) > 0 {
		con.Say("note: the sender of %s could not be verified, because no LMS has named one student in "+
			"the file's name:\n%s", plural.Count(len(lines), "file"), strings.Join(lines, "\n"))
	}
}

// sayTimes tells whose clock has decided, and what --received has not changed.
func (r importReport) sayTimes(con *console.Console, o classImportOptions, hasNewWork bool) {
	switch {
	case o.received == "" && hasNewWork:
		con.Say("note: the students' clocks decide what is late; with --received, yours does")
	case o.received == "":
	case len(r.ambiguous) > 0:
		con.Say("warning: several assignments are past due, so --received was not applied to all work for %s; "+
			"name the one that you mean with --assignment", strings.Join(r.ambiguous, ", "))
	case !hasNewWork && o.received != "clock" && len(o.students) == 0:
		con.Say("note: --received makes work that is imported already later only for a --student")
	}
}

// sayChanges lists the students whose totals change. After a real import, it leaves out those who only gain what they
// have handed in, because the table of files names them.
func (r importReport) sayChanges(con *console.Console, isTrial bool) {
	changes := gradechange.Between(r.before, r.after)
	if isTrial || len(changes) == 0 {
		sayChanges(con, changes, len(r.after.Students), isTrial)
		return
	}
	students := plural.Count(len(changes), "student")
	hasNewWork := map[string]bool{}
	for _, f := range r.files {
		hasNewWork[f.Name] = hasNewWork[f.Name] || f.Outcome == intake.Imported
	}
	isExpected := func(c gradechange.Change) bool { return hasNewWork[c.Name] && !c.IsRemarkable }
	changes = slices.DeleteFunc(changes, isExpected)
	if len(changes) == 0 {
		con.Say("the grades of %s have changed; `ddsctl class roster` shows them", students)
		return
	}
	con.Say("the grades of %s have changed; these have fallen, are no longer late, or have no new work:",
		students)
	listChanges(con, changes, len(r.after.Students))
}
