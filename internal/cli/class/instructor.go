package class

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/class/store"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// serverFiles returns the files and folders that a server keeps in its data folder. Users may keep others there, such
// as backups.
func serverFiles(data string) []string {
	files := []string{host.LinksFile(data)}
	for _, name := range []string{"etcd", "tls", "audit.jsonl"} {
		files = append(files, filepath.Join(data, name))
	}
	return files
}

func dataFlag(cmd *cobra.Command, data *string) {
	*data = classData()
	cmd.Flags().StringVar(data, "data", *data, "data folder of the class")
}

func printRoster(con *console.Console, view board.View) error {
	rows := [][]string{}
	for _, s := range view.Students {
		last := "-"
		switch {
		case s.UnusableUpload:
			last = "unusable upload"
		case s.Last != nil:
			last = output.Age(time.Since(*s.Last))
		case s.Joined.IsZero():
			last = "not joined"
		}
		var progress []string
		for _, l := range s.Labs {
			progress = append(progress, fmt.Sprintf("%s %d/%d", l.Lab, l.Passed, l.Of))
		}
		passed := fmt.Sprint(s.Passed)
		if s.Doubtful > 0 {
			passed += fmt.Sprintf(" (%d doubtful)", s.Doubtful)
		}
		points := fmt.Sprintf("%s of %d", console.Points(s.Points), s.Worth)
		rows = append(rows, []string{s.Label(), points, passed, last, console.OrNothing(strings.Join(progress, ", "))})
	}
	if err := con.Print(view, []string{"STUDENT", "POINTS", "PASSED", "LAST", "LABS"}, rows); err != nil || con.Format != output.Table {
		return err
	}
	for _, s := range view.Dropped {
		con.Say("dropped: %s, with %s of %d points", s.Label(), console.Points(s.Points), s.Worth)
	}
	sayStuck(con, view.Stuck)
	for _, h := range view.Hardest[:min(3, len(view.Hardest))] {
		if h.Difficult() {
			con.Say("difficult: %s of %s, passed by %d of %d, and by %d at the first try", h.Exercise, h.Lab, h.Passed, h.Tried, h.FirstTry)
		}
	}
	return nil
}

func newBackupCommand(con *console.Console) *cobra.Command {
	var data string
	cmd := &cobra.Command{
		Use:   "backup FILE",
		Short: "Back up the database of a class",
		Long: `Copies the whole database to a file, as "etcdctl snapshot save" does. Keep the
copy private: it contains the key that generates the students' personal links.
Secrets and tokens are stored only as hashes.

The certificate authority and the links are not in the database. Also back up
tls and links.json, which are in the data folder.

` + instructorWords,
		Example: `  ddsctl class backup class.db
  ddsctl class restore class.db --data ./restored`,
		Args: command.Positional(cobra.ExactArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := overwrite.Check("the backup", args[0], serverFiles(data)...); err != nil {
				return err
			}
			c, err := instructor(cmd.Context(), con, data)
			if err != nil {
				return err
			}
			defer c.Close()
			return classBackup(cmd.Context(), con, c, args[0])
		},
	}
	dataFlag(cmd, &data)
	return cmd
}

func classBackup(ctx context.Context, con *console.Console, c *client.Client, file string) error {
	var n int64
	err := overwrite.Replace(file, 0o600, func(w io.Writer) (err error) {
		n, err = c.Backup(ctx, w)
		return err
	})
	if err != nil {
		return fmt.Errorf("write the backup: %w", err)
	}
	con.Say("%s: %s", file, numfmt.Bytes(float64(n)))
	return nil
}

func newRestoreCommand(con *console.Console) *cobra.Command {
	var data string
	cmd := &cobra.Command{
		Use:   "restore FILE",
		Short: "Create a data folder from a backup",
		Long: `Restores a class into a new or empty data folder, ready for
"ddsctl class serve --data".

To keep the old links working, also copy tls and links.json from the old data
folder. Without them, students have to join again with new links
("ddsctl class serve --new-tokens").

To restore a backup into an etcd cluster, use etcd's own etcdutl.`,
		Example: `  ddsctl class restore class.db --data ./restored`,
		Args:    command.Positional(cobra.ExactArgs(1)),
		RunE: func(_ *cobra.Command, args []string) error {
			if err := store.Restore(data, args[0]); err != nil {
				return err
			}
			con.Say("restored; serve it with: ddsctl class serve --data %s", quote.Path(data))
			return nil
		},
	}
	dataFlag(cmd, &data)
	return cmd
}
