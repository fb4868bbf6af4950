package exercise

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

func newWatchCommand(ws *workspace.Workspace) *cobra.Command {
	var lab string
	var keep bool
	every := 3 * time.Second
	cmd := &cobra.Command{
		Use:   "watch [[LAB] EXERCISE]",
		Short: "Keep checking your tasks while you work, until they all pass",
		Long: `Checks your open tasks, and checks them again whenever a file in the lab's
folder changes or --every has passed, until all pass or you press Ctrl-C.`,
		Example:           `  ddsctl exercise watch eject`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: completeExercises(ws, &lab),
		RunE: func(cmd *cobra.Command, args []string) error {
			return exerciseWatch(cmd.Context(), ws, lab, args, every, keep)
		},
	}
	submitFlag(cmd, &keep)
	cmd.Flags().DurationVar(&every, "every", every, "maximum time between two checks")
	labBeforeExercise(cmd, ws, &lab)
	return cmd
}

func exerciseWatch(ctx context.Context, ws *workspace.Workspace, name string, args []string, every time.Duration, keep bool) error {
	last, reports := map[string]string{}, pace{}
	checked := map[string]string{} // the fingerprint of the files at the last check of each task
	for {
		l, err := grader.Open(ctx, ws, name)
		if err != nil {
			return err
		}
		tasks, err := l.Tasks(args)
		if err != nil {
			return err
		}
		open, unlocked := 0, false
		for _, ex := range tasks {
			if l.Done.Of(ex.ID).Passed != nil && len(args) == 0 {
				continue
			}
			files := fingerprintOf(l.Folder())
			before, wasChecked := checked[ex.ID]
			l.IsUnchanged, checked[ex.ID] = wasChecked && before == files, files
			result, err := grader.Attempt(ctx, ws, l, ex, "")
			if ctx.Err() != nil {
				return nil
			}
			if err != nil {
				return err
			}
			if !result.Passed() {
				open++
			} else if len(args) == 0 {
				unlocked = true // maybe: the next round finds out
			}
			text, err := json.Marshal(result.Result)
			if err != nil {
				return err
			}
			if last[ex.ID] != string(text) {
				last[ex.ID] = string(text)
				if err := grader.SayResult(ws.Console, l, ex, result); err != nil {
					return err
				}
			}
			if !keep && (result.Passed() || reports.due(time.Now())) {
				l.Sheet().Submit(ctx, ws.Console, result.Passed())
			}
		}
		if unlocked {
			continue
		}
		if open == 0 {
			ws.Say("%s", ws.PaintErr("all open tasks are passed", okStyle))
			if next, ok := l.Next(l.Done); ok && len(args) == 0 {
				ws.Say("next: ddsctl exercise show %s", next.ID)
			}
			return nil
		}
		if err := untilChanged(ctx, l, every); err != nil {
			return nil // the user pressed Ctrl-C
		}
	}
}

// untilChanged returns when a file in the lab's folder changes, or after the given time.
func untilChanged(ctx context.Context, l *grader.Lab, limit time.Duration) error {
	before := fingerprintOf(l.Folder())
	enough := time.NewTimer(limit)
	defer enough.Stop()
	look := time.NewTicker(200 * time.Millisecond)
	defer look.Stop()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-enough.C:
			return nil
		case <-look.C:
			if fingerprintOf(l.Folder()) != before {
				return nil
			}
		}
	}
}

// fingerprintOf returns a text that changes whenever a file in the folder changes.
func fingerprintOf(folder fs.FS) string {
	if folder == nil {
		return ""
	}
	var b strings.Builder
	_ = fs.WalkDir(folder, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return nil // the file was removed meanwhile
		}
		if strings.Count(path, "/") > 4 {
			return filepath.SkipDir
		}
		if info, err := entry.Info(); err == nil {
			fmt.Fprintln(&b, path, info.Size(), info.ModTime().UnixNano())
		}
		return nil
	})
	return b.String()
}

// The pauses between two reports while `exercise watch` checks the same tasks every few seconds. They grow, because a
// student's record has room for a limited number of submissions, and some leave the command running overnight.
const (
	firstPause = time.Minute
	maxPause   = time.Hour
)

// pace decides when the next report is due. The zero value starts with one at once.
type pace struct {
	next  time.Time
	pause time.Duration
}

func (p *pace) due(now time.Time) bool {
	if now.Before(p.next) {
		return false
	}
	p.pause = min(max(2*p.pause, firstPause), maxPause)
	p.next = now.Add(p.pause)
	return true
}
