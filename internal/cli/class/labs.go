package class

import (
	"context"
	"errors"
	"os"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/console"
)

func rememberLabs(con *console.Console, data, folder string) {
	if err := host.RememberLabs(data, folder); err != nil {
		con.Warn(err.Error())
	}
}

// lastLabs returns the folder of the last --labs, or "" if it is not known.
func lastLabs(data string) string {
	if os.Getenv(classLinkVariable) != "" {
		return ""
	}
	return host.LastLabs(data)
}

// changeLabsBeforeServing gives a class the labs that its server is started with, and says what that does to the
// grades. It leaves a class that is new, served or in a cluster to the server.
func changeLabsBeforeServing(ctx context.Context, con *console.Console, config host.Config) error {
	if config.Labs == "" || len(config.Cluster.Endpoints) > 0 {
		return nil
	}
	g := grading{data: config.Data, labs: config.Labs}
	config.Name, config.Labs = "", ""
	c, err := host.Open(ctx, config)
	if errors.Is(err, host.ErrNoClass) || errors.Is(err, host.ErrServed) {
		return nil
	}
	if err != nil {
		return err
	}
	defer c.Close()
	overview, err := c.Overview(ctx)
	if err != nil {
		return err
	}
	changed, _ := handout.Changed(ctx, g.labs, overview.Labs) // the server reports the error
	if len(changed) == 0 || os.Getenv(classLinkVariable) != "" {
		return nil
	}
	return g.apply(ctx, con, c, onlyLabs)
}

// onlyLabs is the action of a command that changes nothing but the labs.
func onlyLabs(*console.Console, *client.Client, board.Export) error { return nil }
