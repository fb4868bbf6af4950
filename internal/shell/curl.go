package shell

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync/atomic"

	"mvdan.cc/sh/v3/interp"
	"mvdan.cc/sh/v3/syntax"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Options of curl.
var (
	// curlChoice matches those that decide about its progress meter, or that must come first.
	curlChoice = lazyre.New(`^(-[a-zA-Z]*[sq#][a-zA-Z]*|--silent|--disable|--(no-)?progress-(bar|meter))$`)
	curlSilent = lazyre.New(`^(-[a-zA-Z]*s[a-zA-Z]*|--silent)$`)
	// curlSpeaks matches those with which it writes to standard error although it is silent, or that must come first.
	curlSpeaks = lazyre.New(`^(-[a-zA-Z]*[Svq][a-zA-Z]*|--show-error|--verbose|--disable|--stderr)$`)
)

// withoutMeter turns off the progress meter of curl, which it prints whenever its output is not a terminal. Older
// versions lack the option --no-progress-meter.
func withoutMeter(args []string) []string {
	if programName(args[0]) != "curl" || slices.ContainsFunc(args, curlChoice.MatchString) {
		return args
	}
	return slices.Concat(args[:1], []string{"--silent", "--show-error"}, args[1:])
}

// hidesError reports whether a command is a curl that would fail without a word.
func hidesError(args []string) bool {
	return programName(args[0]) == "curl" && slices.ContainsFunc(args, curlSilent.MatchString) &&
		!slices.ContainsFunc(args, curlSpeaks.MatchString)
}

// hiddenError keeps the error of the last silent curl in a line. It is shown only if the whole line fails, because
// guides also call curl until it succeeds.
type hiddenError struct{ text atomic.Value }

// run runs a command with exec, and keeps the error that it would hide.
func (h *hiddenError) run(ctx context.Context, args []string, exec interp.ExecHandlerFunc) error {
	if !hidesError(args) {
		return exec(ctx, args)
	}
	// Only another interpreter can give exec another standard error.
	call, stderr := interp.HandlerCtx(ctx), new(strings.Builder)
	runner, err := interp.New(interp.Env(call.Env), interp.Dir(call.Dir), interp.StdIO(call.Stdin, call.Stdout, stderr),
		interp.ExecHandlers(func(interp.ExecHandlerFunc) interp.ExecHandlerFunc { return exec }))
	if err != nil {
		return err
	}
	command := new(syntax.CallExpr)
	for _, arg := range slices.Concat(args[:1], []string{"--show-error"}, args[1:]) {
		command.Args = append(command.Args, &syntax.Word{Parts: []syntax.WordPart{&syntax.SglQuoted{Value: arg}}})
	}
	err = runner.Run(ctx, command)
	h.text.Store("")
	for line := range strings.Lines(stderr.String()) {
		if strings.HasPrefix(line, "curl: (") {
			h.text.Store(strings.TrimSpace(line))
		} else {
			_, _ = io.WriteString(call.Stderr, line)
		}
	}
	return err
}

// explain adds the kept error to that of the line.
func (h *hiddenError) explain(err error) error {
	if text, _ := h.text.Load().(string); err != nil && text != "" {
		return fmt.Errorf("%s (%w)", text, err)
	}
	return err
}
