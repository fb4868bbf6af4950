package class

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// labsNote returns the file that has the path of the last --labs. It is not in the database, because the path is of
// this machine.
func labsNote(data string) string { return filepath.Join(data, "labs-folder") }

func rememberLabs(con *console.Console, data, folder string) {
	folder, err := filepath.Abs(folder)
	if err == nil {
		err = atomicfile.Put(labsNote(data), 0o600, []byte(folder))
	}
	if err != nil {
		con.Warn(fmt.Sprintf("remember the folder of your labs: %v", err))
	}
}

// lastLabs returns the folder of the last --labs, or "" if it is not known.
func lastLabs(data string) string {
	if os.Getenv(classLinkVariable) != "" {
		return ""
	}
	folder, _ := userfile.ReadRegular(labsNote(data), userfile.Text) // the caller says that it is not known
	return string(folder)
}

// labsForFile returns the folder whose labs a class must get before its file is written, or "". If the file may not
// have the labs as they are now, warning says so.
func labsForFile(ctx context.Context, c *client.Client, data string) (folder, warning string, err error) {
	overview, err := c.Overview(ctx)
	if err != nil {
		return "", "", err
	}
	remedy := "add --labs FOLDER"
	if isServed(c) {
		remedy = "restart the server with --labs FOLDER, and write the file again"
	}
	if folder = lastLabs(data); folder == "" {
		if len(overview.Labs) > 0 {
			warning = "the class file has your labs as the class last got them; if they have changed since, " + remedy
		}
		return "", warning, nil
	}
	changed, err := handout.Changed(ctx, folder, overview.Labs)
	switch {
	case err != nil && ctx.Err() == nil:
		return "", fmt.Sprintf("the class file has your labs as the class last got them, because %s cannot be used; "+
			"correct it, or %s: %v", folder, remedy, err), nil
	case err != nil || len(changed) == 0:
		return "", "", err
	case isServed(c):
		return "", fmt.Sprintf("the class file lacks your changes to %s: %s", strings.Join(changed, ", "),
			strings.Replace(remedy, "FOLDER", quote.Path(folder), 1)), nil
	}
	return folder, "", nil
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
