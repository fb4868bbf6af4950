package learn

import (
	"context"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/course"
	"github.com/ddsctl/ddsctl/internal/learn/patterns"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

// showPatterns shows the patterns page on a screen that scrolls. Without a screen or a terminal, it prints it.
func showPatterns(ctx context.Context, ws *workspace.Workspace, args []string, screen course.Screen) error {
	if len(args) > 0 {
		return exit.Usagef("--patterns shows all patterns, and takes no lab: leave out one of the two")
	}

	text, err := patterns.Text(ctx)
	if err != nil {
		return err
	}
	if screen == nil || !ws.FullScreen() {
		return ws.Markdown(text)
	}

	return screen(ctx, func(ctx context.Context, on *workspace.Workspace) error {
		if err := on.Markdown(text); err != nil {
			return err
		}
		on.Page.Read(ctx)
		return nil
	})
}
