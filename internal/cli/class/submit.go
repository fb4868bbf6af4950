package class

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/plural"
)

// submitTimeout limits a single attempt to reach the class server.
const submitTimeout = 20 * time.Second

// submitResult is the JSON output of `ddsctl class submit`. It must stay compatible.
type submitResult struct {
	Sent    []class.Receipt `json:"sent"`
	Waiting int             `json:"waiting"`
	Refused []refusedResult `json:"refused"`
}

type refusedResult struct {
	File string `json:"file"`
	Why  string `json:"why"`
}

func newSubmitCommand(con *console.Console) *cobra.Command {
	var retryFor time.Duration
	var all bool
	var file string
	cmd := &cobra.Command{
		Use:   "submit [LAB...]",
		Short: "Submit your work to the class server, or write the file to hand in",
		Long: `Submits your points, attempts and the evidence of the exercises you passed, for
all labs or for the labs you name. For a task that you have not passed, it submits
the files that you checked last. Work that has not changed since the last time is
not sent again, unless the server no longer has it.

If the server cannot be reached, submissions wait on disk for the next
"ddsctl class submit", and the command exits with code 1; with --wait it keeps
trying for a while. Exits with code 4 if the server rejects a submission.

If you have joined with a class file, the command writes all of your work into
one file, which you upload to your LMS. In a class with a server,
--file writes such a file with the pending submissions.`,
		Example: `  ddsctl class submit
  ddsctl class submit sharded-redis --wait 10m
  ddsctl class submit --file work.ddsctl`,
		Args:              command.Positional(cobra.ArbitraryArgs),
		ValidArgsFunction: command.CompleteFirst(command.CompleteSlugs),
		RunE: func(cmd *cobra.Command, args []string) error {
			return classSubmit(cmd.Context(), con, args, retryFor, all, file)
		},
	}
	cmd.Flags().DurationVar(&retryFor, "wait", 0, "how long to keep trying if the server cannot be reached")
	cmd.Flags().BoolVar(&all, "all", false, "submit everything again, even if nothing has changed")
	cmd.Flags().StringVar(&file, "file", "", "write the work to a file (default without a server: work-NAME.ddsctl)")
	command.Excludes(cmd, "file", "wait")
	command.FormatFlag(cmd, con)
	return cmd
}

func classSubmit(ctx context.Context, con *console.Console, names []string, retryFor time.Duration, all bool,
	file string,
) error {
	m, err := client.LoadMember(member.File())
	if err != nil {
		return err
	}
	q, err := member.OpenQueue(m)
	if err != nil {
		return err
	}
	if all {
		if err := q.Forget(); err != nil {
			return err
		}
	}
	defer member.WarnOfLeftOut(con, m, names)
	if file != "" || m.ByFile() {
		return submitByFile(ctx, con, m, names, file)
	}
	sent, failure := member.SubmitChanges(ctx, con, m, q, names, submitTimeout, retryFor)
	return saySubmitted(con, m, q, sent, failure)
}

func saySubmitted(con *console.Console, m client.Member, q outbox.Queue, sent []outbox.Sent, failure error) error {
	result := submitResult{Sent: []class.Receipt{}, Refused: []refusedResult{}}
	rows := [][]string{}
	for _, s := range sent {
		if s.Refused != nil {
			result.Refused = append(result.Refused, refusedResult{File: s.File, Why: s.Refused.Error()})
			con.Say("rejected: %v (kept in %s)", s.Refused, s.File)
			continue
		}
		result.Sent = append(result.Sent, s.Receipt)
		rows = append(rows, []string{s.Receipt.Lab, fmt.Sprint(s.Receipt.Passed), console.Points(s.Receipt.Points), output.Age(time.Since(s.Receipt.Received))})
	}
	var err error
	if result.Waiting, err = q.Len(); err != nil {
		return err
	}
	rows = slices.CompactFunc(rows, slices.Equal)
	if con.Format != output.Table || len(rows) > 0 {
		if err := con.Print(result, []string{"LAB", "PASSED", "POINTS", "RECEIVED"}, rows); err != nil {
			return err
		}
	}
	switch {
	case errors.Is(failure, member.ErrUnknownStudent), failure != nil && os.IsPermission(failure):
		return failure
	case failure != nil && result.Waiting > 0:
		con.Say("could not reach %s: %v", m.Class, failure)
		con.Say("%d %s on this disk; run `ddsctl class submit` again to send them",
			result.Waiting, plural.Form(result.Waiting, "submission is waiting", "submissions are waiting"))
		con.Say("if your instructor takes files, `ddsctl class submit --file work.ddsctl` writes one to hand in")
		return exit.Status(exit.Failed)
	case errors.As(failure, new(member.UnreachedError)):
		con.Say("nothing new to submit; could not reach %s to compare: %v", m.Class, failure)
	case failure != nil:
		return failure
	case len(sent) == 0:
		con.Say("nothing new to submit")
	}
	return exit.UnmetUnless(len(result.Refused) == 0)
}

func newAutoCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:   "auto [on|off]",
		Short: "Show or set whether passed exercises are submitted automatically",
		Long: `In a class, "exercise check", "exercise answer" and "exercise watch" submit
every exercise that you pass. They also report failed attempts with their files,
hints and revealed answers, so that your instructor can help. When it is off,
nothing is submitted until you run "ddsctl class submit".`,
		Example: `  ddsctl class auto
  ddsctl class auto off`,
		Args:      command.Positional(cobra.MatchAll(cobra.MaximumNArgs(1), cobra.OnlyValidArgs)),
		ValidArgs: []string{"on", "off"},
		RunE: func(_ *cobra.Command, args []string) error {
			m, err := client.LoadMember(member.File())
			if err != nil {
				return err
			}
			if len(args) == 0 {
				con.Tell("%s", onOff(!m.ByHand))
				return nil
			}
			m.ByHand = args[0] == "off"
			if err := m.Save(member.File()); err != nil {
				return err
			}
			switch {
			case m.ByHand:
				con.Say("automatic submission to %s is off; submit with `ddsctl class submit`", m.Class)
			case m.ByFile():
				con.Say("your work is now saved with its time; `ddsctl class submit` writes the file to hand in")
			default:
				con.Say("passed exercises are now submitted to %s automatically", m.Class)
			}
			return nil
		},
	}
}

func onOff(on bool) string {
	if on {
		return "on"
	}
	return "off"
}
