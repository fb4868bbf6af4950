package class

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/gradechange"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/console"
)

// grading runs a command that can change grades. It compares the exports before and after, so it tells whose grades
// change, whatever the cause is. A dry run is the same command on a copy of the class.
type grading struct {
	data   string
	dryRun bool
	// labs is a folder with the labs that the class gets first, or "".
	labs string
}

// action changes a class that has some grades, and says what it has done.
type action func(con *console.Console, c *client.Client, before board.Export) error

func (g *grading) addFlags(cmd *cobra.Command) {
	dataFlag(cmd, &g.data)
	cmd.Flags().BoolVar(&g.dryRun, "dry-run", false, "only show whose grades would change")
}

// run opens the class, and applies an action.
func (g grading) run(ctx context.Context, con *console.Console, do action) error {
	c, err := instructor(ctx, con, g.data)
	if err != nil {
		return err
	}
	defer c.Close()
	return g.apply(ctx, con, c, do)
}

// apply applies an action to an open class, and says what that does to the grades. It may close c.
func (g grading) apply(ctx context.Context, con *console.Console, c *client.Client, do action) error {
	before, err := c.Export(ctx)
	if err != nil {
		return err
	}
	change := func(c *client.Client) error {
		voice := con
		if g.dryRun { // its messages say what it has done
			voice = con.Muted()
			voice.Format = con.Format
		}
		failure := do(voice, c, before) // it may have done a part
		after, err := c.Export(ctx)
		if err == nil {
			g.report(con, before, after, failure == nil)
		}
		return cmp.Or(failure, err)
	}
	switch {
	case g.dryRun:
		config := host.Config{Labs: g.labs, Errors: con.Stderr}
		if err := addIncidents(&config); err != nil {
			return err
		}
		return host.OnCopy(ctx, c, config, change)
	case g.labs == "":
		return change(c)
	}
	c.Close() // a class gets its labs when it is opened
	changed, err := openClass(ctx, con, host.Config{Data: g.data, Labs: g.labs})
	if err != nil {
		return err
	}
	defer changed.Close()
	rememberLabs(con, g.data, g.labs)
	return change(changed)
}

func (g grading) report(con *console.Console, before, after board.Export, isDone bool) {
	changes := gradechange.Between(before, after)
	if len(changes) > 0 || isDone && (g.dryRun || len(after.Marks) > 0) {
		sayChanges(con, changes, len(after.Students), g.dryRun)
	}
	if before.Pending+after.Pending > 0 {
		con.Warn("the server was still grading evidence, so other grades may change, too")
	}
	sayNewAttention(con, g.data, before, after)
	if g.dryRun && isDone {
		con.Say("nothing was changed yet, because of --dry-run")
	}
}
