package class

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// showStatus is the JSON output of `ddsctl class status`. It must stay compatible.
type classStatus struct {
	Class   string       `json:"class"`
	Name    string       `json:"name"`
	ID      string       `json:"id"`
	Server  string       `json:"server"`
	Auto    bool         `json:"auto"`
	Waiting int          `json:"waiting"`
	Marks   []board.Mark `json:"marks"`
}

func newStatusCommand(con *console.Console) *cobra.Command {
	var showSecret bool
	cmd := &cobra.Command{
		Use:   "status",
		Short: "Show your grades in the class",
		Long: `Shows which class you are in, and your grades on the server. A grade is doubtful
if the evidence that you submitted does not confirm it: ask your instructor.
Without a server, it shows the grades that your work on this machine should earn.`,
		Example: `  ddsctl class status
  ddsctl class status --secret     show how to continue on a new machine`,
		Args: command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			m, err := client.LoadMember(member.File())
			if err != nil {
				return err
			}
			if m.ByFile() {
				command.Unused(cmd, "without a server: on a new machine, join with the class file", "secret")
				return showForecast(cmd.Context(), con, m)
			}
			if showSecret {
				con.Say("on the new machine, run this command and type the secret:\n  ddsctl class join LINK --as %s", m.ID)
				if con.Format != output.Table {
					return con.Print(map[string]string{"id": m.ID, "secret": m.Secret}, nil, nil)
				}
				con.Tell("%s", m.Secret)
				return nil
			}
			return showStatus(cmd.Context(), con, m)
		},
	}
	cmd.Flags().BoolVar(&showSecret, "secret", false, "show your secret, to join from a new machine")
	command.FormatFlag(cmd, con)
	return cmd
}

func showStatus(ctx context.Context, con *console.Console, m client.Member) error {
	q, err := member.OpenQueue(m)
	if err != nil {
		return err
	}
	waiting, err := q.Len()
	if err != nil {
		return err
	}
	m, marks, err := ownMarks(ctx, con, m)
	if err != nil {
		con.Say("%s in %s; %s on this disk", m.Name, m.Class, plural.Count(waiting, "waiting submission"))
		return err
	}
	status := classStatus{Class: m.Class, Name: m.Name, ID: m.ID, Server: m.Server, Auto: !m.ByHand, Waiting: waiting, Marks: marks}
	con.Say("%s in %s, at %s; automatic submission is %s", m.Name, m.Class, m.Server, onOff(status.Auto))
	if waiting > 0 {
		con.Say("%d %s on this disk; `ddsctl class submit` sends them",
			waiting, plural.Form(waiting, "submission is waiting", "submissions are waiting"))
	}
	return printStatus(con, status)
}

// showForecast shows the marks of a student without a server.
func showForecast(ctx context.Context, con *console.Console, m client.Member) error {
	standing, err := member.Forecast(ctx, m)
	if err != nil {
		return err
	}
	con.Say("%s in %s, by files; your instructor gives the final grades, with your extensions", m.Name, m.Class)
	return printStatus(con, classStatus{Class: m.Class, Name: m.Name, ID: m.ID, Auto: !m.ByHand, Marks: standing.Marks})
}

func printStatus(con *console.Console, status classStatus) error {
	rows := [][]string{}
	for _, mark := range status.Marks {
		judged := remark(mark)
		rows = append(rows, []string{mark.Lab, mark.Exercise, fmt.Sprintf("%s of %d", console.Points(mark.Points), mark.Worth), yesNo(mark.Passed != nil), judged})
	}
	if err := con.Print(status, []string{"LAB", "EXERCISE", "POINTS", "PASSED", "EVIDENCE"}, rows); err != nil {
		return err
	}

	for _, m := range status.Marks {
		if m.Comment != "" {
			con.Say("your instructor's comment on %s/%s: %s", m.Lab, m.Exercise, m.Comment)
		}
	}
	return nil
}

// remark returns the verdict on a mark, with the reason for its points.
func remark(m board.Mark) string {
	words := []string{string(m.Judged), m.Why}
	switch {
	case m.Accepted:
		words[0] = "accepted: " + words[0]
	case m.Judged.Doubtful():
		words[0] = "doubtful: " + words[0]
	}
	return strings.Join(slices.DeleteFunc(words, func(word string) bool { return word == "" }), ", ")
}

// ownMarks returns the student's marks on the server. It also fetches the labs of the class.
func ownMarks(ctx context.Context, con *console.Console, m client.Member) (client.Member, []board.Mark, error) {
	asking, cancel := context.WithTimeout(ctx, submitTimeout)
	defer cancel()
	now, c, contact, err := m.Reach(asking, "")
	if err != nil {
		return m, nil, member.Explain(err)
	}
	defer c.Close()
	if err := member.Follow(con, m, now); err != nil {
		return m, nil, err
	}
	standing, err := member.FetchStanding(asking, now, c)
	member.FetchLabs(ctx, con, now, c, contact.Labs)
	return now, standing.Marks, member.Explain(err)
}

// restoreProgress adds what the class server has to the progress on this machine: exercises that need others are then
// open again, and the evidence is here for the next submission.
func restoreProgress(ctx context.Context, con *console.Console, m client.Member) error {
	m, marks, err := ownMarks(ctx, con, m)
	if err != nil {
		con.Say("could not get your earlier work: %v", err)
		return nil
	}
	c, err := m.Open()
	if err != nil {
		return err
	}
	defer c.Close()
	store, restored := progress.New("", nil), 0
	cost := hintCosts(ctx)
	for _, mark := range board.Started(marks) {
		if !class.ID(mark.Lab) || !class.ID(mark.Exercise) {
			continue
		}
		if mark.Set && mark.Claimed != nil { // the next submission must not claim what the instructor has given
			mark.Points = *mark.Claimed
		}
		done, err := store.Load(mark.Lab)
		if err != nil {
			return err
		}
		wasPassed := done.Of(mark.Exercise).Passed != nil // otherwise, evidence on this disk is only for a part
		changed, err := store.Restore(mark.Lab, mark.Exercise, progress.Known{Attempts: mark.Attempts, Hints: mark.Hints, Paid: cost(mark.Lab, mark.Exercise, mark.Hints),
			Points: mark.Points, Passed: mark.Passed, Revealed: mark.Revealed})
		if err != nil {
			return err
		}
		if changed {
			restored++
		}
		here, err := store.Evidence(mark.Lab, mark.Exercise)
		if err != nil || wasPassed && len(here) > 0 || mark.Evidence == "" {
			continue
		}
		if mark.Later != nil && mark.Later.Passed { // the newest pass is about the lab as it is now
			mark.Evidence = mark.Later.Evidence
		}
		if text, err := c.Evidence(ctx, mark); err == nil { // without it, the server still has its own copy
			if err := store.KeepEvidence(mark.Lab, mark.Exercise, text); err != nil {
				return err
			}
		}
	}
	if restored > 0 {
		con.Say("restored your progress in %s; see `ddsctl exercise progress`", plural.Count(restored, "exercise"))
	}
	return nil
}

// hintCosts returns what the first hints of an exercise cost, or 0 for a lab that is not available here.
func hintCosts(ctx context.Context) func(lab, id string, hints int) int {
	known := map[string]board.Version{}
	return func(lab, id string, hints int) int {
		if _, ok := known[lab]; !ok {
			known[lab] = board.VersionOf(member.ExercisesOf(ctx, lab))
		}
		return known[lab].HintCost(lab, id, hints)
	}
}
