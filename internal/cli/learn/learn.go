// Package learn contains `ddsctl learn`.
package learn

import (
	"cmp"
	"context"
	"errors"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/course"
	"github.com/ddsctl/ddsctl/internal/learn/curriculum"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/internal/lecture"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

// NewCommand returns `ddsctl learn`, which shows its lessons on the given screen.
func NewCommand(ws *workspace.Workspace, screen course.Screen) *cobra.Command {
	var restart, plain, trust, patterns, replay bool
	cmd := &cobra.Command{
		Use:   "learn [LAB|DIR]",
		Short: "Work through a lab step by step, in one terminal",
		Long: `Guides you through a lab. You predict what will happen, watch the lab show it,
and then get the verdict and the reason. The commands of the guide run when you
press Enter. The lesson starts the lab, and repairs it before it measures.

The lesson shares one screen with the live lab. Esc opens the whole dashboard.

If you stop, with q or Ctrl-C, the same command continues where you stopped.
Without a lab, it shows the course map with your progress, where you can
choose any lesson, programming exercise or incident. There, Enter opens the
lesson of the lab that is running, or else the next one. If the output is not a
terminal, it prints all steps.

--replay plays a recording of a built-in lab's lesson, which needs no engine and
earns no points. Without an engine, the command offers that recording.`,
		Example: `  ddsctl learn                        open the course map, and continue
  ddsctl learn --patterns             compare the patterns
  ddsctl learn sharded-redis
  ddsctl learn sharded-redis --restart
  ddsctl learn --replay retry-storm   watch a recording, without starting the lab
  ddsctl learn sharded-redis | less   read the whole lesson`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteSources,
		RunE: func(cmd *cobra.Command, args []string) error {
			if plain || os.Getenv("TERM") == "dumb" {
				screen = nil
			}
			if patterns {
				return showPatterns(cmd.Context(), ws, args, screen)
			}
			if replay {
				return replayLesson(cmd.Context(), ws, screen, strings.Join(args, ""))
			}
			err := course.Learn(cmd.Context(), ws, strings.Join(args, ""), restart, trust, screen)
			if screen == nil {
				return err
			}
			return orRecording(cmd.Context(), ws, screen, err)
		},
	}
	cmd.Flags().BoolVar(&restart, "restart", false, "start the lesson from the beginning; your points are kept")
	cmd.Flags().BoolVar(&plain, "plain", false, "print the lesson as scrolling text, without the live lab")
	cmd.Flags().BoolVar(&patterns, "patterns", false,
		"show the gain and the price of each pattern, instead of a lesson")
	cmd.Flags().BoolVar(&replay, "replay", false, "play a recording of the lesson, instead of starting the lab")
	command.TrustFlag(cmd, &trust)
	command.Excludes(cmd, "patterns", "replay")
	command.Excludes(cmd, "replay", "restart", "trust")
	command.LabArgument(cmd)
	return cmd
}

// orRecording offers the recording of a lesson that has found no engine. It returns any other error unchanged.
func orRecording(ctx context.Context, ws *workspace.Workspace, screen course.Screen, failure error) error {
	start, ok := errors.AsType[course.StartError](failure)
	if !ok || !builtin.CanReplace(ws.Console, failure, start.Ref) {
		return failure
	}

	if err := builtin.Offer(ctx, ws.Console, failure, start.Ref); err != nil {
		return err
	}
	if err := watch(ctx, ws, screen, start.Ref, "ddsctl learn"); err != nil {
		return err
	}
	ws.Say(builtin.ForLiveLabs)
	return nil
}

// replayLesson plays the recording of a lab's lesson. Without a lab, it plays the next one of the learner's path.
func replayLesson(ctx context.Context, ws *workspace.Workspace, screen course.Screen, slug string) error {
	if screen == nil || !ws.FullScreen() {
		return exit.Usagef("--replay needs a full-screen terminal; leave it out to read the lesson as text")
	}

	next, err := course.NextToWatch(ctx, "")
	if err != nil {
		return err
	}
	return watch(ctx, ws, screen, cmp.Or(slug, next, curriculum.FirstLab), "ddsctl learn --replay")
}

// watch plays recorded lessons, beginning with that of a lab. again is the command that plays another lab's recording.
func watch(ctx context.Context, ws *workspace.Workspace, screen course.Screen, slug, again string) error {
	next, looksBack, err := lecture.Study(ctx, ws, slug)
	if err != nil {
		return err
	}
	if looksBack {
		return course.EndWatchedPath(ctx, ws, screen)
	}

	onward := course.Continuation("") + "."
	if next != "" {
		onward = "`" + again + " " + next + "` continues."
	}
	ws.Say("that was a recording, so it has earned no points. %s", onward)
	return nil
}
