package class

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/assign"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/class/taught"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
)

type classAssignOptions struct {
	grading
	extend, file             string
	remove, students, groups []string
	excuse                   *bool
	all                      bool
	change                   assign.Change
}

func newAssignCommand(con *console.Console) *cobra.Command {
	var o classAssignOptions
	var personal, excuse bool
	cmd := &cobra.Command{
		Use:   "assign [LAB | LAB/EXERCISE]...",
		Short: "Assign labs or exercises with a due date, and list the assignments",
		Long: `Assigns work. Only assigned exercises count towards a student's total.
Without arguments, it lists the assignments. To change one, name it again with
the flags that change.

A submission is late if the server receives it after the due date; for files, see
"ddsctl class import". A due date without a UTC offset is in your own time zone,
or in --zone.

--file writes the class file, with all assignments and those of your own labs
that are assigned. Students join with it, and need no server. Post it again after
each change. It rereads the most recent --labs folder, or warns if it cannot.

The command reports whose grades it changed. To preview that, add --dry-run,
which accepts --labs even while a server is running.

--extend gives more time to everybody, or only to a --student or a --group. It
takes a time, or a duration after the due date (12h, 2d, 1w). The latest date
counts. --extend none withdraws the extension of a student or a group. --excuse
leaves the assignment out of their totals. --student, --group and --remove can
be repeated. With --all, they get the duration for every assignment, including
those that you add later. --all alone lists these extensions, and the grades
that you have set for all students.

` + instructorWords,
		Example: `  ddsctl class assign https-sidecar --due '2027-01-15 18:00' --zone Europe/Berlin
  ddsctl class assign join-barrier service-broker/last-orders --name week-2 --due 2027-01-22 --late 50%
  ddsctl class assign https-sidecar --extend 2d --student 'Ada Lovelace'
  ddsctl class assign --all --extend 2d --student 'Ada Lovelace'
  ddsctl class assign https-sidecar --excuse --student 'Ada Lovelace'
  ddsctl class assign --name week-2 --wrong-cost 25% --tries 3
  ddsctl class assign https-sidecar --file class.ddsctl
  ddsctl class assign --labs ./labs --dry-run
  ddsctl class assign --remove week-2`,
		Args:              command.Positional(cobra.ArbitraryArgs),
		ValidArgsFunction: command.CompleteFirst(command.CompleteSlugs),
		RunE: func(cmd *cobra.Command, args []string) error {
			o.change.Exercises = args
			if cmd.Flags().Changed("personal") {
				o.change.Personal = &personal
			}
			if cmd.Flags().Changed("excuse") {
				o.excuse = &excuse
			}
			meansPeople := o.namesPeople()
			o.students, o.groups, o.remove = withoutEmpty(o.students), withoutEmpty(o.groups), withoutEmpty(o.remove)
			if meansPeople && !o.namesPeople() && o.extend != "" {
				return exit.Usagef("--student or --group is empty: give a name, or omit it to extend for everybody")
			}
			return classAssign(cmd.Context(), con, o)
		},
	}
	o.addFlags(cmd)
	flags := cmd.Flags()
	flags.StringVar(&o.change.Name, "name", "", "name of the assignment (default: its first lab)")
	flags.StringVar(&o.change.Due, "due", "", "when it is due, such as '2027-01-15 18:00'; "+
		"a date alone means the end of that day; none removes the due date")
	flags.StringVar(&o.change.Zone, "zone", "",
		"time zone of the due date, such as Europe/Berlin (default: this machine's)")
	flags.StringVar(&o.change.Late, "late", "",
		"what late work is worth: none, a percentage of the points, or all (default: all; it is marked late)")
	flags.StringVar(&o.change.Wrong, "wrong-cost", "", "what each wrong answer to a question costs: free, "+
		"a percentage of the points, or usual (default: usual, which means that the "+
		"second answer earns half, the third a quarter)")
	flags.StringVar(&o.change.Tries, "tries", "", "number of answers to a question that can earn points, or any")
	flags.BoolVar(&personal, "personal", false,
		"give each student their own numbers and their own order of choices; --personal=false turns it off")
	flags.StringVar(&o.extend, "extend", "", "extend the due date: a duration such as 2d, a new time, or none")
	flags.BoolVar(&o.all, "all", false, "with --extend for a student or a group: all present and future assignments")
	flags.BoolVar(&excuse, "excuse", false,
		"do not count the assignment for --student or --group; --excuse=false undoes it")
	flags.StringArrayVar(&o.students, "student", nil, "`student` who gets the extension or is excused (name or ID)")
	flags.StringArrayVar(&o.groups, "group", nil, "`group` that gets the extension or is excused")
	flags.StringArrayVar(&o.remove, "remove", nil, "remove an `assignment`; its submissions are kept")
	flags.StringVar(&o.file, "file", "", "also write the class file, to post in your LMS")
	flags.StringVar(&o.labs, "labs", "",
		"folder with your own labs, if no server runs (default with --file: the last one)")
	command.FormatFlag(cmd, con)
	return cmd
}

func (o classAssignOptions) namesPeople() bool { return len(o.students)+len(o.groups) > 0 }

// isException reports whether the options change an extension or an excuse.
func (o classAssignOptions) isException() bool { return o.extend != "" || o.excuse != nil }

// onlyLists reports whether the options change nothing in the class.
func (o classAssignOptions) onlyLists() bool {
	return o.change.Empty() && !o.isException() && len(o.remove) == 0 && o.labs == ""
}

func (o classAssignOptions) check() error {
	rules := o.change
	rules.Name, rules.Exercises, rules.Zone = "", nil, ""
	switch {
	case o.all && !o.onlyLists() && (o.extend == "" || !o.namesPeople() || !o.change.Empty()):
		return exit.Usagef("--all needs --extend with --student or --group, and no assignment")
	case o.namesPeople() && !o.isException():
		return exit.Usagef("--student and --group need --extend or --excuse, for example --extend 2d")
	case o.extend != "" && o.excuse != nil:
		return exit.Usagef("use either --extend or --excuse, not both")
	case o.excuse != nil && !o.namesPeople():
		return exit.Usagef("--excuse needs --student or --group")
	case o.extend == "none" && !o.namesPeople():
		return exit.Usagef("--extend none needs --student or --group; --due changes the time for everybody")
	case o.extend != "" && !rules.Empty():
		return exit.Usagef("--extend cannot be combined with flags that change the assignment")
	case o.excuse != nil && !rules.Empty():
		return exit.Usagef("--excuse cannot be combined with flags that change the assignment")
	case len(o.remove) > 0 && (o.isException() || !o.change.Empty()):
		return exit.Usagef("--remove takes the name of the assignment and no other arguments")
	}
	return nil
}

func classAssign(ctx context.Context, con *console.Console, o classAssignOptions) error {
	if err := o.check(); err != nil {
		return err
	}
	if err := overwrite.Check("--file", o.file, append(serverFiles(o.data), o.labs)...); err != nil {
		return err
	}
	c, err := instructor(ctx, con, o.data)
	if err != nil {
		return err
	}
	rememberClass(o.data)
	defer c.Close()
	if o.file != "" && o.labs == "" {
		var warning string
		if o.labs, warning, err = host.LabsForFile(ctx, c, lastLabs(o.data)); err != nil {
			return err
		}
		if warning != "" {
			defer con.Warn(warning) // last, so that it is seen
		}
	}
	var posted classfile.Posting
	do := func(voice *console.Console, c *client.Client, _ board.Export) (err error) {
		if err = changeAssignments(ctx, voice, c, o); err == nil && o.file != "" {
			posted, err = classfile.Fetch(ctx, c, o.file, con.Warn)
		}
		return err
	}
	if o.onlyLists() {
		err = do(con, c, board.Export{})
	} else {
		err = o.apply(ctx, con, c, do)
	}
	if err != nil || o.file == "" {
		return err
	}
	if !o.dryRun {
		err = writeClassFile(con, posted, o.file)
	}
	for _, lab := range posted.Withheld {
		con.Say("the class file does not have your lab %s, because it is not assigned", lab)
	}
	return err
}

func changeAssignments(ctx context.Context, con *console.Console, c *client.Client, o classAssignOptions) error {
	s, err := c.Schedule(ctx)
	if err != nil {
		return err
	}

	var changed class.Assignment
	switch {
	case len(o.remove) > 0:
		return unassign(ctx, con, c, o.remove)
	case o.all && o.extend == "":
		return printRules(ctx, con, s)
	case o.all:
		return o.extendAll(ctx, con, s)
	case o.isException():
		changed, err = o.makeExceptions(ctx, con, s)
	case o.change.Empty():
		if err := printAssignments(ctx, con, c, s.Assignments); err != nil {
			return err
		}
		return tellRules(ctx, con, s)
	default:
		if changed, err = o.change.Apply(s.Assignments); err == nil {
			changed, err = s.Assign(ctx, changed)
		}
	}
	if err != nil {
		return err
	}
	return printAssignments(ctx, con, c, []class.Assignment{changed})
}

func unassign(ctx context.Context, con *console.Console, c *client.Client, names []string) error {
	var failures []error
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		if err := c.Unassign(ctx, name); err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", name, err))
			continue
		}
		con.Say("%s is no longer assigned; what students submitted stays", name)
	}
	return errors.Join(failures...)
}

func printAssignments(ctx context.Context, con *console.Console, c *client.Client, list []class.Assignment) error {
	if con.Format != output.Table {
		return con.Print(list, nil, nil)
	}
	if len(list) == 0 {
		con.Say("nothing is assigned: all labs count that a student has opened; " +
			"next: ddsctl class assign LAB --due '2027-01-15 18:00'")
		return nil
	}
	names, err := namesIn(ctx, c, list)
	if err != nil {
		return err
	}
	who := func(student, group string) string {
		if group != "" {
			return "group " + group
		}
		return names[student] // "" if the rule is for a student who was removed
	}

	classLabs := taught.NewLabs(ctx, c)
	for _, one := range list {
		con.Tell("%s: %s", one.Name, strings.Join(one.Exercises, ", "))
		zone, err := assign.Zone(one.Zone)
		if err != nil {
			return err
		}
		if one.Due.IsZero() {
			con.Tell("   no due date")
		} else {
			con.Tell("   due %s (%s); late work %s",
				assign.Words(one.Due, zone), assign.From(time.Now(), one.Due), assign.Late(one.Late))
		}
		con.Tell("   %s", assign.Wrong(one.WrongCost, one.Tries))
		needs, err := classLabs.PrerequisiteNotes(ctx, one)
		if err != nil {
			return err
		}
		for _, note := range append(needs, optionalNotes(one.Exercises)...) {
			con.Tell("   %s", note)
		}
		if slices.ContainsFunc(one.Exercises, isIncident) {
			con.Tell("   the repair of an incident is judged only by its symptoms, so it is practice and no proof")
		}
		if one.Personal {
			con.Tell("   personal: each student gets their own form of the questions; " +
				"answers to the common form do not count")
		}
		for _, e := range one.Extensions {
			if name := who(e.Student, e.Group); name != "" {
				con.Tell("   extended for %s: %s%s", name, assign.Words(e.Due, zone), remarkOn(e, one))
			}
		}
		for _, e := range one.Excused {
			if name := who(e.Student, e.Group); name != "" {
				con.Tell("   excused: %s", name)
			}
		}
	}
	return nil
}

// remarkOn returns where an extension comes from, and whether a later one counts instead, in parentheses, or "".
func remarkOn(e class.Extension, a class.Assignment) string {
	var remarks []string
	if e.Standing != "" {
		remarks = append(remarks, e.Standing+" for all assignments")
	}
	if a.DueFor(class.Student{ID: e.Student, Group: e.Group}).After(e.Due) {
		remarks = append(remarks, "the later date counts")
	}

	if len(remarks) == 0 {
		return ""
	}
	return " (" + strings.Join(remarks, "; ") + ")"
}

func isIncident(assigned string) bool { return strings.HasPrefix(assigned, handout.IncidentsPrefix) }

// optionalNotes describes the cases among assigned labs and exercises that not every machine can run.
func optionalNotes(assigned []string) (notes []string) {
	all, _ := cases.Catalogue() // it is embedded
	for _, name := range cases.Optional(all) {
		lab, id, _ := strings.Cut(name, "/")
		if (class.Assignment{Exercises: assigned}).Has(lab, id) {
			notes = append(notes, name+" needs an x86-64 processor, so it gives only extra points")
		}
	}
	return notes
}

func newAssignmentsCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "assignments",
		Short: "Show what your class has assigned to you, and when it is due",
		Long: `Shows the assignments of the class that you have joined, with your extensions and
your points. Times are in your own time zone.`,
		Example: `  ddsctl class assignments`,
		Args:    command.Positional(cobra.NoArgs),
		RunE:    func(cmd *cobra.Command, _ []string) error { return classAssignments(cmd.Context(), con) },
	}
	command.FormatFlag(cmd, con)
	return cmd
}

func classAssignments(ctx context.Context, con *console.Console) error {
	m, err := client.LoadMember(member.File())
	if err != nil {
		return err
	}
	standing, err := member.CurrentStanding(ctx, m)
	if err != nil {
		return member.Explain(err)
	}
	list := standing.Assignments
	if err := member.KeepSeeds(m, list); err != nil {
		return err
	}
	if len(list) == 0 && con.Format == output.Table {
		con.Say("%s has assigned nothing", m.Class)
		return nil
	}
	zone, err := assign.Zone("")
	if err != nil {
		return err
	}
	rows := [][]string{}
	for _, d := range list {
		due := "-"
		if !d.Due.IsZero() {
			due = fmt.Sprintf("%s (%s)", assign.Words(d.Due, zone), assign.From(time.Now(), d.Due))
		}
		rows = append(rows, []string{
			d.Name, due, fmt.Sprintf("%d of %d", d.Passed, d.Of),
			fmt.Sprintf("%s of %d", console.Points(d.Points), d.Worth), strings.Join(d.Exercises, ", "),
		})
	}
	header := []string{"ASSIGNMENT", "DUE", "PASSED", "POINTS", "WHAT"}
	if err := con.Print(list, header, rows); err != nil || con.Format != output.Table {
		return err
	}
	for _, d := range list {
		if d.Excused {
			con.Say("%s: you are excused, so it is not part of your total", d.Name)
		} else if !d.Due.IsZero() {
			con.Say("%s: late work %s", d.Name, assign.Late(d.Late))
		}
		sayTasks(ctx, con, d.Name, d.Exercises)
		for _, note := range optionalNotes(d.Exercises) {
			con.Say("%s: %s", d.Name, note)
		}
		if d.WrongCost != nil || d.Tries > 0 {
			con.Say("%s: %s", d.Name, assign.Wrong(d.WrongCost, d.Tries))
		}
		if len(d.Seeds) > 0 {
			con.Say("%s: you have your own form of its questions", d.Name)
		}
	}
	return nil
}
