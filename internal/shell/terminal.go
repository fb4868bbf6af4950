package shell

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// fullScreen lists programs that always need the terminal.
var fullScreen = []string{
	"vi", "vim", "nvim", "view", "nano", "pico", "emacs", "micro", "hx", "helix", "kak", "joe", "mcedit", "ne",
	"ed", "edit", "editor", "less", "more", "man", "top", "htop", "watch", "ssh", "sudo", "$EDITOR", "$VISUAL",
}

// interactive matches commands that read keys: a shell or a client without a command, also in a container, and the
// dashboard.
var interactive = lazyre.New(
	`^(ddsctl lab (exec .*|shell( .*)? --) )?(sh|bash|zsh|fish|pwsh|cmd|python3?` +
		`|(redis-cli|mysql|mariadb)( -[hpPunD] ?\S+| -p)*)$` +
		`|^ddsctl (dash( [^-]\S*)?$|lab shell( -?[^- ]\S*| --\S+)*$)|^(docker|podman|kubectl) .* -it `)

var quoted = lazyre.New(`'[^']*'|"[^"]*"`)

func isEditor(program string) bool {
	return program == programName(os.Getenv("EDITOR")) || program == programName(os.Getenv("VISUAL"))
}

// NeedsTerminal reports whether a command line is known to run a program that uses the whole terminal, or reads keys.
func NeedsTerminal(line string) bool {
	line = quoted.ReplaceAllString(strings.ReplaceAll(line, `"$EDITOR"`, "$EDITOR"), "TEXT")
	for command := range strings.FieldsFuncSeq(line, func(r rune) bool { return strings.ContainsRune(";&|", r) }) {
		words := strings.Fields(command)
		if len(words) == 0 || words[0] == "." {
			continue
		}
		words[0] = programName(words[0])
		switch {
		case slices.Contains(fullScreen, words[0]), isEditor(words[0]):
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

// Prompt runs the commands that a learner types.
type Prompt struct {
	Console  *console.Console // on which Execute prints
	Terminal *console.Console // the one behind the page of Console
	Of       string           // what the prompt belongs to, such as "lesson"
	Execute  func(ctx context.Context, line string) error
}

// Run runs a command line. On a page, Ctrl-C stops only the command, and a program that needs the terminal gets it.
func (p Prompt) Run(ctx context.Context, command string) error {
	command = quoteLinks(command)
	page := p.Console.Page
	if page == nil {
		return p.Execute(ctx, command)
	}
	if line, forced := strings.CutPrefix(command, "!"); forced && !strings.HasPrefix(line, " ") {
		return p.suspended(ctx, line)
	}
	if NeedsTerminal(command) {
		return p.suspended(ctx, command)
	}
	running, stop := context.WithCancel(ctx)
	defer stop()
	defer page.Interruptible(stop)()
	err := p.Execute(running, command)
	if running.Err() != nil && ctx.Err() == nil {
		return errStopped
	}
	return err
}

var errStopped = errors.New("you have stopped it")

// suspended runs a line in place of the page, which can stop it. Its background jobs, such as a window, go on.
func (p Prompt) suspended(ctx context.Context, line string) error {
	page := p.Console.Page
	running, stop := context.WithCancel(ctx)
	defer page.Interruptible(stop)()

	err := page.Suspend(func() error { return p.onTerminal(running, line) })
	if running.Err() != nil && ctx.Err() == nil {
		return errStopped
	}
	return err
}

// linkOrQuoted matches a link as the dashboard names it, such as web->db or web<->db, or a text in quotes.
var linkOrQuoted = lazyre.New(quoted.String() + `|[\w*][\w.*,-]*<?->[\w*][\w.*,:-]*`)

// quoteLinks puts the links in a command of ddsctl into quotes. A shell would read their arrows as redirections.
func quoteLinks(line string) string {
	if !strings.HasPrefix(line, "ddsctl ") {
		return line
	}
	return linkOrQuoted.ReplaceAllStringFunc(line, func(found string) string {
		if quoted.MatchString(found) {
			return found
		}
		return "'" + found + "'"
	})
}

// onTerminal runs a command line on the terminal itself, while the screen is suspended.
func (p Prompt) onTerminal(ctx context.Context, line string) error {
	con, terminal := p.Console, p.Terminal
	page, in := con.Page, con.Stdin
	con.Page, con.Stdin = nil, terminal.Stdin
	con.Stdout, con.Stderr = terminal.Stdout, terminal.Stderr
	defer func() {
		con.Page, con.Stdin = page, in
		con.Stdout, con.Stderr = page, page
	}()
	begin := time.Now()
	err := p.Execute(ctx, line)
	if time.Since(begin) < glance && ctx.Err() == nil {
		_, _ = terminal.Ask(ctx, "[Enter: back to the "+p.Of+"] ")
	}
	return err
}
