package class

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/class/classlabs"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/output"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/scenarios/class/board"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// sayPrograms tells a student how to start the programs and briefs in an assignment, which lists LAB or LAB/EXERCISE.
func sayPrograms(con *console.Console, assignment string, exercises []string) {
	var said []string
	for _, name := range exercises {
		lab, _, _ := strings.Cut(name, "/")
		if outer, ok := strings.CutPrefix(lab, handout.StagesPrefix); ok && !slices.Contains(said, lab) {
			said = append(said, lab)
			con.Say("%s: write the program with `ddsctl implement %s`; its source is submitted", assignment, outer)
		}
		if slices.Contains(classlabs.Briefs(), lab) && !slices.Contains(said, lab) {
			said = append(said, lab)
			con.Say("%s: design the system with `ddsctl design %s`; its files are submitted",
				assignment, strings.TrimPrefix(lab, labs.BriefPrefix))
		}
	}
}

func newSourceCommand(con *console.Console) *cobra.Command {
	var data string
	cmd := &cobra.Command{
		Use:   "source STUDENT LAB[/STAGE]",
		Short: "Print the program that a student has submitted",
		Long: `Prints the source with which a student first passed a stage of "ddsctl implement".
The default is the stage that the student passed last.

` + instructorWords,
		Example: `  ddsctl class source 'Ada Lovelace' implement-etcd-locks`,
		Args:    command.Positional(cobra.ExactArgs(2)),
		RunE: func(cmd *cobra.Command, args []string) error {
			return classSource(cmd.Context(), con, data, args[0], args[1])
		},
	}
	dataFlag(cmd, &data)
	return cmd
}

func classSource(ctx context.Context, con *console.Console, data, who, what string) error {
	c, err := instructor(ctx, con, data)
	if err != nil {
		return err
	}
	defer c.Close()
	row, err := findStudent(ctx, c, who)
	if err != nil {
		return err
	}
	all, err := c.Export(ctx)
	if err != nil {
		return err
	}
	for _, m := range stagesOf(all.Marks, row.ID, what) {
		text, err := c.Evidence(ctx, m)
		if err != nil {
			return fmt.Errorf("get the evidence of %s for %s/%s: %w", row.Name, m.Lab, m.Exercise, err)
		}
		files, err := exercise.SourceIn(text)
		if errors.Is(err, exercise.ErrNoSource) {
			continue
		}
		if err != nil {
			return fmt.Errorf("%s, %s/%s: %w", row.Name, m.Lab, m.Exercise, err)
		}
		con.Say("%s passed %s/%s with this program", row.Name, m.Lab, m.Exercise)
		return printSource(con.Stdout, files)
	}
	return hint.Wrap(fmt.Errorf("%s has submitted no source for %s", row.Name, what),
		"it comes with each stage of `ddsctl implement` that a student passes; `ddsctl class export -o csv` lists the stages")
}

// stagesOf returns a student's marks with evidence in LAB or LAB/STAGE, the latest first.
func stagesOf(marks []board.Mark, student, what string) []board.Mark {
	lab, stage, _ := strings.Cut(what, "/")
	marks = slices.DeleteFunc(marks, func(m board.Mark) bool {
		inLab := m.Lab == lab || m.Lab == handout.StagesPrefix+lab
		isNamed := m.Student == student && inLab && (stage == "" || m.Exercise == stage)
		return !isNamed || m.Evidence == "" || m.Passed == nil
	})
	slices.SortFunc(marks, func(a, b board.Mark) int { return b.Passed.Compare(*a.Passed) })
	return marks
}

// printSource prints files as `head` does, without the characters that a terminal would obey.
func printSource(w io.Writer, files []exercise.SourceFile) error {
	var parts []string
	for _, f := range files {
		text := strings.TrimSuffix(f.Text, "\n")
		if f.Omitted != "" {
			text = "(left out: " + f.Omitted + ")"
		}
		parts = append(parts, fmt.Sprintf("==> %s <==\n%s\n", visible(f.Name), visible(text)))
	}
	_, err := io.WriteString(w, strings.Join(parts, "\n"))
	return err
}

// visible replaces each character that a terminal would obey. Removing whole escape sequences could hide code.
func visible(text string) string {
	return strings.Map(func(r rune) rune {
		if output.Plain(string(r)) == "" {
			return '\uFFFD'
		}
		return r
	}, strings.ReplaceAll(text, "\r\n", "\n"))
}
