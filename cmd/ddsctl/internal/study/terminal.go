package study

import (
	"bufio"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// Programs that need the terminal: always, or if they have no arguments.
var (
	fullScreen = []string{"vi", "vim", "nvim", "view", "nano", "pico", "emacs", "micro", "hx", "helix", "kak", "joe", "mcedit", "ne",
		"ed", "edit", "editor", "less", "more", "man", "top", "htop", "watch", "ssh", "sudo", "$EDITOR", "$VISUAL"}
	interpreters = []string{"sh", "bash", "zsh", "fish", "pwsh", "powershell", "cmd", "python", "python3", "node"}
)

// needsTerminal reports whether a command line is known to run a program that uses the whole terminal, or reads keys.
func needsTerminal(line string) bool {
	for command := range strings.FieldsFuncSeq(line, func(r rune) bool { return strings.ContainsRune(";&|", r) }) {
		words := strings.Fields(command)
		if len(words) == 0 {
			continue
		}
		name := programName(words[0])
		switch {
		case name == ".": // also the name of an editor that is not set
		case slices.Contains(fullScreen, name), name == programName(os.Getenv("EDITOR")), name == programName(os.Getenv("VISUAL")):
			return !strings.ContainsAny(line[:strings.Index(line, command)], `'"`) // otherwise it may be a part of an argument
		case slices.Contains(interpreters, name) && len(words) == 1 && !strings.Contains(line, "|"):
			return true
		case name == "ddsctl" && len(words) == 2 && words[1] == "dash", name == "ddsctl" && len(words) > 2 && words[1] == "lab" && words[2] == "shell":
			return true
		case slices.Contains([]string{"ddsctl", "docker", "podman", "kubectl"}, name) && slices.Contains(words, "-it"):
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
	in, out, messages := con.Stdin, con.Stdout, con.Stderr
	con.Stdin, con.Stdout, con.Stderr = terminal.Stdin, terminal.Stdout, terminal.Stderr
	defer func() { con.Stdin, con.Stdout, con.Stderr = in, out, messages }()
	begin := time.Now()
	err := h.teacher.Run(ctx, line)
	if time.Since(begin) < glance && ctx.Err() == nil {
		_, _ = (&teacher{ws: h.ws, input: bufio.NewReader(terminal.Stdin)}).Ask(ctx, "[Enter: back to the lesson] ")
	}
	return err
}
