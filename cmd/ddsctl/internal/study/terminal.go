package study

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// fullScreen lists programs that always need the terminal.
var fullScreen = []string{"vi", "vim", "nvim", "view", "nano", "pico", "emacs", "micro", "hx", "helix", "kak", "joe", "mcedit", "ne",
	"ed", "edit", "editor", "less", "more", "man", "top", "htop", "watch", "ssh", "sudo", "$EDITOR", "$VISUAL"}

// interactive matches commands that read keys: a shell or a client without a command, also in a container, and the
// dashboard.
var interactive = regexp.MustCompile(`^(ddsctl lab exec .* )?(sh|bash|zsh|fish|pwsh|cmd|python3?|(redis-cli|mysql)( -[hpPun] ?\S+)*)$` +
	`|^ddsctl (dash( [^-]\S*)?$|lab shell )|^(docker|podman|kubectl) .* -it `)

var quoted = regexp.MustCompile(`'[^']*'|"[^"]*"`)

// needsTerminal reports whether a command line is known to run a program that uses the whole terminal, or reads keys.
func needsTerminal(line string) bool {
	line = quoted.ReplaceAllString(strings.ReplaceAll(line, `"$EDITOR"`, "$EDITOR"), "TEXT")
	for command := range strings.FieldsFuncSeq(line, func(r rune) bool { return strings.ContainsRune(";&|", r) }) {
		words := strings.Fields(command)
		if len(words) == 0 || words[0] == "." {
			continue
		}
		words[0] = programName(words[0])
		switch {
		case slices.Contains(fullScreen, words[0]), words[0] == programName(os.Getenv("EDITOR")), words[0] == programName(os.Getenv("VISUAL")):
			return true
		case !strings.ContainsAny(line, "|<>") && interactive.MatchString(strings.Join(words, " ")):
			return true
		}
	}
	return false
}

// programName returns the name of the program that a command runs, without its folder and arguments.
func programName(command string) string {
	first, _, _ := strings.Cut(strings.Trim(command, `"`), " ")
	return strings.TrimSuffix(filepath.Base(first), ".exe")
}

// glance is the time below which nobody can have read what a command has printed.
const glance = time.Second

// onTerminal runs a command line on the terminal itself, while the screen is suspended.
func (h *host) onTerminal(ctx context.Context, line string) error {
	con, terminal := h.ws.Console, h.course.terminal
	page, in := con.Page, con.Stdin
	con.Page, con.Stdin = nil, terminal.Stdin
	con.Stdout, con.Stderr = terminal.Stdout, terminal.Stderr
	defer func() {
		con.Page, con.Stdin = page, in
		con.Stdout, con.Stderr = page, page
	}()
	begin := time.Now()
	err := h.teacher.Run(ctx, line)
	if time.Since(begin) < glance && ctx.Err() == nil {
		_, _ = terminal.Ask(ctx, "[Enter: back to the lesson] ")
	}
	return err
}
