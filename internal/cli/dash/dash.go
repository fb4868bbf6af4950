// Package dash contains `ddsctl dash`, and connects the dashboard with labs, lessons and other commands.
package dash

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/picture"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/collect"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/tui"
	"github.com/ddsctl/ddsctl/tui/record"
)

type dashOptions struct {
	record   string
	replay   string
	snapshot string
	size     string
	after    time.Duration
	speed    float64
	theme    string
	ascii    bool
	still    bool
	cut      bool // --after was given, so it also applies to a recording
	interval time.Duration
	steps    []moment.Played // of a recorded lesson, at whose moments an animation rests
	open     func(replay string) (io.ReadCloser, error)
}

// NewCommand returns `ddsctl dash`. The dashboard's actions are command lines, which it passes to execute.
func NewCommand(ws *workspace.Workspace, execute Executor) *cobra.Command {
	o := dashOptions{open: openRecording}
	cmd := &cobra.Command{
		Use:   "dash [LAB]",
		Short: "Open the live dashboard of a lab, and break things with a key",
		Long: `Opens the live dashboard of a running lab: topology with the rate of every link,
traffic, latencies, nodes, events, logs, individual requests, guide and exercises.
Keys and the command palette (:) do what the command line does, and show the
matching command. Space pauses the dashboard, and lets you go back in time.
Press ? for the list of keys.

If no lab is running, the dashboard opens the catalogue. Without an engine, it
offers a recording of the lab's first experiment. In a recording, you can look
around and go back in time, but keys that change the lab need a live one.

--record never replaces a file: if demo.cast exists, it writes demo-2.cast.`,
		Example: `  ddsctl dash                                     the running lab, or the catalogue
  ddsctl dash sharded-redis --record demo.cast    record the screen, for asciinema and --replay
  ddsctl dash --record demo.jsonl.zst             record the data instead, compressed, for --replay
  ddsctl dash --replay demo.jsonl.zst --speed 4
  ddsctl dash --replay sharded-redis              the built-in recording of a lab
  ddsctl dash --snapshot lab.svg --size 120x40    save one frame as an image (svg, png) or text (txt, -)
  ddsctl dash --snapshot lab.gif --after 20s      save twenty seconds as an animation`,
		SuggestFor:        []string{"dashboard", "tui", "ui", "gui", "top", "monitor"},
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteLab(ws),
		RunE: func(cmd *cobra.Command, args []string) error {
			if gif := filepath.Ext(o.snapshot) == ".gif"; !gif && (o.replay == "" || o.snapshot != "") {
				command.Unused(cmd, "on a running lab or a single frame", "speed")
			}
			o.cut = cmd.Flags().Changed("after") && o.snapshot != ""
			return dashOrRecording(cmd.Context(), ws, o, execute, args)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.record, "record", "",
		"record to this file: the screen as an asciicast (.cast), or the data (.jsonl); add .zst to compress it")
	flags.StringVar(&o.replay, "replay", "",
		"replay a recording (.cast or .jsonl, also compressed), or a lab by its name")
	flags.StringVar(&o.snapshot, "snapshot", "", "save one frame (.svg, .png, .txt; - prints text) or an animation (.gif) to this file, and exit")
	flags.StringVar(&o.size, "size", "120x40", "size of --snapshot, in columns x rows")
	flags.DurationVar(&o.after, "after", 10*time.Second, "how long to watch the lab or the recording before --snapshot saves a frame, or how long its animation is")
	flags.Float64Var(&o.speed, "speed", 1, "playback speed of --replay and of animations")
	flags.StringVar(&o.theme, "theme", "auto", "colour theme: auto, dark, light or none")
	flags.BoolVar(&o.ascii, "ascii", false, "draw with ASCII characters only")
	flags.BoolVar(&o.still, "still", false, "do not animate links")
	flags.DurationVar(&o.interval, "interval", collect.DefaultInterval, "refresh interval, at least 100ms")
	command.Excludes(cmd, "snapshot", "record")
	command.Excludes(cmd, "replay", "interval")
	command.Needs(cmd, "size", "snapshot")
	command.Needs(cmd, "after", "snapshot")
	_ = cmd.RegisterFlagCompletionFunc("theme", cobra.FixedCompletions([]string{"auto", "dark", "light", "none"}, cobra.ShellCompDirectiveNoFileComp))
	command.LabArgument(cmd)
	return cmd
}

func dash(ctx context.Context, ws *workspace.Workspace, o dashOptions, execute Executor, args []string) error {
	options, err := dashLook(ws.Console, o)
	if err != nil {
		return err
	}
	width, height, err := frameSize(o.size)
	switch {
	case err != nil:
		return err
	case o.speed <= 0:
		return exit.Usagef("--speed %g is too low: use a number above 0", o.speed)
	case o.interval < 100*time.Millisecond:
		return exit.Usagef("--interval %v is too short: use at least 100ms", o.interval)
	case o.replay != "" && len(args) > 0:
		return exit.Usagef("--replay does not use a running lab: leave out %q", args[0])
	}
	if o.replay != "" {
		if err := o.checkOutputs(o.replay); err != nil {
			return err
		}
		return dashReplay(ctx, ws.Console, o, options, width, height)
	}
	home := &dashHome{ws: ws, interval: o.interval, past: newDashPast(), checkOutputs: o.checkOutputs}
	home.isFilmed = o.snapshot != "" || record.KindOf(o.record) == record.OfScreen
	options.Heard = home.past.add
	options.Home, options.Commander = home, filteredCommander{dashCommander{ws.Config, execute}, home}
	if options.Session, err = home.first(ctx, args); err != nil {
		if len(args) == 0 || o.snapshot != "" || !home.offers(ctx, args[0]) {
			return err
		}
		options.Choose = args[0]
	}
	if o.snapshot == "" {
		err := dashRun(ctx, ws.Console, o, options)
		home.past.save(time.Now())
		if err == nil {
			home.sayActiveFaults(ctx)
		}
		return err
	}
	if options.Session == nil {
		_, err := ws.Find(ctx, "")
		return hint.Wrap(fmt.Errorf("no lab to draw: %v", err), "%s", hint.Of(err)) //nolint:errorlint // exit code 1
	}
	defer func() { _ = options.Session.Close() }()
	return dashStill(ctx, ws.Console, o, options, width, height, max(int(o.after/o.interval), 2))
}

// checkOutputs refuses to write a recording or a picture over a file that the dashboard reads.
func (o dashOptions) checkOutputs(inputs ...string) error {
	switch o.snapshot {
	case "":
		return overwrite.CheckInputs("--record", o.record, inputs...)
	case "-":
		return nil
	}
	return overwrite.Check("--snapshot", o.snapshot, inputs...)
}

// dashLook chooses the theme based on flags and environment variables.
func dashLook(con *console.Console, o dashOptions) (tui.Options, error) {
	none := con.NoColor || os.Getenv("NO_COLOR") != "" || os.Getenv("TERM") == "dumb"
	options := tui.Options{Now: time.Now, Still: o.still, Theme: theme.Options{ASCII: o.ascii || con.ASCII(), NoColor: none}}
	switch o.theme {
	case "auto":
		options.AutoTheme = !none
	case "dark":
	case "light":
		options.Theme.Light = true
	case "none":
		options.Theme.NoColor = true
	default:
		return options, exit.Usagef("unknown theme: --theme %s: use auto, dark, light or none", o.theme)
	}
	return options, nil
}

func frameSize(text string) (width, height int, err error) {
	left, right, ok := strings.Cut(text, "x")
	width, errW := strconv.Atoi(left)
	height, errH := strconv.Atoi(right)
	const most = 1000
	if !ok || errW != nil || errH != nil || width < 1 || height < 1 || width > most || height > most {
		return 0, 0, exit.Usagef("invalid size: --size %s: use COLUMNSxROWS, such as 120x40", text)
	}
	return width, height, nil
}

// dashGC is the garbage that the dashboard allows, as a percentage of what it keeps. It stays open for hours, and is
// mostly idle, so memory matters more than the collector's time.
const dashGC = 50

// requireCursor returns an error if the terminal declares that it understands no escape sequences.
func requireCursor() error {
	if os.Getenv("TERM") != "dumb" {
		return nil
	}
	return hint.Wrap(errors.New("the dashboard needs a terminal that can move its cursor, but TERM is dumb"),
		"print one frame with `ddsctl dash --snapshot -`, or follow the lab as text with `ddsctl lab watch`")
}

// dashRun runs the dashboard on the terminal.
func dashRun(ctx context.Context, con *console.Console, o dashOptions, options tui.Options) (err error) {
	kind, err := recordKind(o.record)
	if err != nil {
		return err
	}
	if _, ok := console.Terminal(con.Stdout); !ok {
		return hint.Wrap(errors.New("the dashboard needs a terminal"), "without a terminal, print one frame with `ddsctl dash --snapshot -`, or the data with `ddsctl lab watch -o json`")
	}
	if err := requireCursor(); err != nil {
		return err
	}
	if err := console.RequireForeground(con.Stdout); err != nil {
		return err
	}

	if os.Getenv("GOGC") == "" {
		defer debug.SetGCPercent(debug.SetGCPercent(dashGC))
	}

	terminal := tui.Terminal{Out: con.Stdout}
	if o.record == "" {
		return tui.Run(ctx, options, terminal)
	}

	opened, err := overwrite.Begin(con, o.record)
	if err != nil {
		return fmt.Errorf("start the recording: %w", err)
	}
	file, err := record.NewFile(opened)
	if err != nil {
		return fmt.Errorf("start the recording: %w", err)
	}
	defer func() { err = errors.Join(err, endRecording(con, file, opened.Name())) }()
	if kind == record.OfData {
		return tui.Run(ctx, recordingData(options, file), terminal)
	}

	cast, err := record.NewCast(file, con.Width(con.Stdout), con.Height(con.Stdout), "ddsctl dash", time.Now)
	if err != nil {
		return err
	}
	terminal.Recorder, options.Resized = cast, cast.Resize
	return tui.Run(ctx, options, terminal)
}

// endRecording completes a recording. It removes one without a line, so that its name is free for the next attempt.
func endRecording(con *console.Console, file *record.File, path string) error {
	if err := file.Close(); err != nil || !file.IsEmpty() {
		return err
	}

	con.Warn(path + " was not written, because the dashboard has shown no lab")
	if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() {
		return nil // a pipe or a device is the user's
	}
	return os.Remove(path)
}

// recordKind returns what the file of --record is to contain.
func recordKind(name string) (record.Kind, error) {
	kind := record.KindOf(name)
	if name != "" && kind == record.Unknown {
		return kind, exit.Usagef("--record %s: unknown file type: use .jsonl for the data or .cast for the screen, "+
			"and add .zst to compress it", name)
	}
	return kind, nil
}

// recordingData returns the options of a dashboard that also writes its Snapshots to a file.
func recordingData(options tui.Options, file io.Writer) tui.Options {
	figures, remember := record.NewSnapshots(file), options.Heard
	options.Opened = func(s *tui.Session) { figures.Describe(s.Views, s.Outcome) }
	options.Heard = func(s telemetry.Snapshot) error {
		if remember != nil {
			_ = remember(s)
		}
		return figures.Write(s)
	}
	return options
}

// dashReplay plays a recording: of the screen as it was, or of the data in a dashboard.
func dashReplay(
	ctx context.Context, con *console.Console, o dashOptions, options tui.Options, width, height int,
) (err error) {
	recording, err := stoppable.Call(ctx, func() (recorded, error) { return readRecording(ctx, o.replay, o.open) })
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, recording.close(con, o.replay)) }()

	if cast := recording.Cast; cast != nil {
		if o.snapshot != "" {
			return exit.Usagef("--snapshot needs a recording of the data, not of the screen: record one with --record FILE.jsonl")
		}
		if o.record != "" || o.theme != "auto" || o.ascii || o.still {
			con.Warn("--record, --theme, --ascii and --still have no effect on a recording of the screen")
		}
		return playCast(ctx, con, cast, o.speed)
	}
	first, steps := recording.Snapshots[0], recording.steps(ctx)
	var length time.Duration
	if o.cut {
		length = max(o.after, time.Nanosecond)
	}
	options.Session = &tui.Session{Project: first.Project, Lab: first.Lab, Replay: true,
		Views: recording.Views, Outcome: recording.Outcome}
	addFromCatalogue(ctx, options.Session)
	if o.snapshot != "" {
		options.Session.Source, o.steps = recording.source(steps, length, 0), steps
		return dashStill(ctx, con, o, options, width, height, math.MaxInt)
	}
	options.Session.Source = recording.source(steps, 0, o.speed)
	return dashRun(ctx, con, o, options)
}

// dashStill saves a single frame, or an animation.
func dashStill(ctx context.Context, con *console.Console, o dashOptions, options tui.Options, width, height, snapshots int) error {
	if filepath.Ext(o.snapshot) == ".gif" {
		return dashFilm(ctx, con, o, options, width, height, snapshots)
	}
	options.Theme.Neutral = o.snapshot == "-" && options.AutoTheme
	canvas, look, err := tui.Still(ctx, options, width, height, snapshots)
	if err != nil {
		return err
	}
	if o.snapshot == "-" {
		_, err := fmt.Fprintln(con.Stdout, con.Encode(canvas, options.Theme, con.Color(con.Stdout)))
		return err
	}
	write := map[string]func(io.Writer) error{
		".svg": func(f io.Writer) error {
			return picture.SVG(f, canvas, look, "ddsctl dash "+options.Session.Project)
		},
		".png": func(f io.Writer) error { return picture.PNG(f, canvas, look) },
		".txt": func(f io.Writer) error {
			_, err := fmt.Fprintln(f, canvas.Encode(&cell.Palette{Plain: true, ASCII: look.ASCII}))
			return err
		},
	}[filepath.Ext(o.snapshot)]
	if write == nil {
		return exit.Usagef("--snapshot %s: unknown file type: use .svg, .png, .gif or .txt, or - for standard output", o.snapshot)
	}
	return keepPicture(con, o.snapshot, write)
}

// dashFilm saves an animation of the lab.
func dashFilm(ctx context.Context, con *console.Console, o dashOptions, options tui.Options, width, height, snapshots int) error {
	var film picture.Film
	var first time.Time
	err := tui.Film(ctx, options, width, height, snapshots, func(canvas *cell.Canvas, look *theme.Theme, at time.Time) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		if first.IsZero() {
			first = at
		}
		played := time.Duration(float64(at.Sub(first)) / o.speed)
		return film.Add(canvas, look, played+moment.PausedBefore(o.steps, at))
	})
	if errors.Is(err, picture.ErrFilmTooLong) {
		return hint.Wrap(err, "play it faster, for example with --speed 4")
	}
	if err != nil {
		return err
	}
	return keepPicture(con, o.snapshot, film.Write)
}

func keepPicture(con *console.Console, path string, write func(io.Writer) error) error {
	if err := overwrite.Replace(path, 0o644, write); err != nil {
		return fmt.Errorf("write the image: %w", err)
	}
	con.Say("wrote %s", path)
	return nil
}
