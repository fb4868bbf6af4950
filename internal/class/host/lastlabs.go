package host

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// LabsNote returns the file that has the path of the last --labs. It is not in the database, because the path is of
// this machine.
func LabsNote(data string) string { return filepath.Join(data, "labs-folder") }

// RememberLabs notes from which folder a class has got its labs.
func RememberLabs(data, folder string) error {
	folder, err := filepath.Abs(folder)
	if err == nil {
		err = atomicfile.Put(LabsNote(data), 0o600, []byte(folder))
	}
	if err != nil {
		return fmt.Errorf("remember the folder of your labs: %w", err)
	}
	return nil
}

// LastLabs returns the folder from which a class has last got its labs, or "" if it is not known.
func LastLabs(data string) string {
	folder, _ := userfile.ReadRegular(LabsNote(data), userfile.Text) // the caller says that it is not known
	return string(folder)
}

// LabsForFile returns the folder whose labs a class must get before its file is written, or "". If the file may not
// have the labs as they are now, warning says so. folder is that of LastLabs.
func LabsForFile(ctx context.Context, c *client.Client, folder string) (_, warning string, err error) {
	overview, err := c.Overview(ctx)
	if err != nil {
		return "", "", err
	}
	remedy := "add --labs FOLDER"
	if c.IsServed() {
		remedy = "restart the server with --labs FOLDER, and write the file again"
	}

	if folder == "" {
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
	case c.IsServed():
		return "", fmt.Sprintf("the class file lacks your changes to %s: %s", strings.Join(changed, ", "),
			strings.Replace(remedy, "FOLDER", quote.Path(folder), 1)), nil
	}
	return folder, "", nil
}
