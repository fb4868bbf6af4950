package lesson

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"charm.land/bubbles/v2/textinput"
	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// LineEditor is what the prompt of a lesson has in common with that of a shell: history, completion and pasted lines.
type LineEditor struct {
	Input   textinput.Model
	History []string // oldest first
	Pasted  []string // the lines after the one in the prompt, until Enter
	Choices []string // of the last completion, if there were several

	back   int      // how many lines before the end the recalled one is, or 0
	draft  string   // what was typed before a line was recalled
	queued []string // entered lines that wait for the running command
}

// Recalled reports whether the line is one from the history.
func (l *LineEditor) Recalled() bool { return l.back > 0 }

// Clear empties the line, and forgets those that have not run yet.
func (l *LineEditor) Clear() {
	l.Input.Reset()
	l.dropLines()
	l.back = 0
}

// Type passes a key or pasted text to the prompt.
func (l *LineEditor) Type(msg tea.Msg) (cmd tea.Cmd) {
	before := l.Input.Value()
	if l.Input, cmd = l.Input.Update(msg); l.Input.Value() != before {
		l.back = 0
	}
	return cmd
}

// IsCommandLine reports whether a line is neither a key of the lesson nor a number.
func IsCommandLine(line string) bool {
	isKey := slices.Contains([]string{"back", "help", "hint", "look", "skip", "steps", "quit", "exit"}, line)
	return len(line) > 1 && !isKey && (unicode.IsLetter(rune(line[0])) || strings.ContainsAny(line[:1], "$!/"))
}

func (l *LineEditor) remember(line string) {
	l.back = 0
	if IsCommandLine(line) {
		l.History = append(slices.DeleteFunc(l.History, func(old string) bool { return old == line }), line)
	}
}

// Recall shows the previous (1) or next (-1) line that begins with what was typed, and reports whether there is one.
func (l *LineEditor) Recall(by int) bool {
	if l.back == 0 {
		l.draft = l.Input.Value()
	}
	for back := l.back + by; back >= 0 && back <= len(l.History); back += by {
		line := l.draft
		if back > 0 {
			line = l.History[len(l.History)-back]
		}
		if strings.HasPrefix(line, l.draft) {
			l.back = back
			l.setLine(line)
			return true
		}
	}
	return false
}

func (l *LineEditor) setLine(line string) {
	l.Input.SetValue(line)
	l.Input.CursorEnd()
}

// Paste puts the first line of a text into the prompt, and keeps the others. Nothing runs before Enter.
func (l *LineEditor) Paste(text string) tea.Cmd {
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)
	lines := strings.Split(strings.ReplaceAll(text, "\\\n", ""), "\n")
	lines = slices.DeleteFunc(lines, func(line string) bool { return strings.TrimSpace(line) == "" })
	if len(lines) == 0 {
		return nil
	}

	for _, line := range lines[1:] {
		l.Pasted = append(l.Pasted, strings.TrimSpace(cell.Sanitize(strings.ReplaceAll(line, "\t", " "))))
	}
	return l.Type(tea.PasteMsg{Content: lines[0]})
}

// dropLines forgets the lines that have not run yet.
func (l *LineEditor) dropLines() { l.Pasted, l.queued = nil, nil }

// Complete extends the last word of the line: to a part of a ddsctl command, or to a file. ddsctl returns the
// completions of a command's last argument.
func (l *LineEditor) Complete(ddsctl func(args []string) []string) tea.Cmd {
	line := l.Input.Value()
	command := strings.TrimLeft(line[strings.LastIndexAny(line, ";&|")+1:], "$! ")
	word := command[strings.LastIndex(command, " ")+1:]
	before := strings.Fields(strings.TrimSuffix(command, word))

	return func() tea.Msg {
		var found []string
		switch {
		case command == word:
			found = []string{"ddsctl"}
		case strings.HasPrefix(command, "ddsctl "):
			found = ddsctl(append(before[1:], word))
		}
		found = slices.DeleteFunc(slices.Clone(found), func(s string) bool { return !strings.HasPrefix(s, word) })
		if len(found) == 0 {
			found = filesFrom(word)
		}
		return screen.Change(func() { l.extend(line, word, found) })
	}
}

// filesFrom returns the paths that begin with a word. It leaves out names that a shell would need quotes for.
func filesFrom(word string) (found []string) {
	dir, start := filepath.Split(word)
	entries, _ := os.ReadDir(filepath.Clean(dir)) // a folder that cannot be read has no completions
	special := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("._-+@", r)
	}

	for _, entry := range entries {
		name := entry.Name()
		if !strings.HasPrefix(name, start) || (start == "" && name[0] == '.') || strings.ContainsFunc(name, special) {
			continue
		}
		if entry.IsDir() {
			name += "/"
		}
		found = append(found, dir+name)
	}
	return found
}

// extend replaces the last word of a line by what its completions have in common, unless the line has changed since.
func (l *LineEditor) extend(line, word string, found []string) {
	if l.Input.Value() != line || len(found) == 0 {
		return
	}
	common := []rune(found[0])
	for _, other := range found {
		for !strings.HasPrefix(other, string(common)) {
			common = common[:len(common)-1]
		}
	}

	line = strings.TrimSuffix(line, word) + string(common)
	if len(found) > 1 {
		l.Choices = nil
		for _, choice := range found {
			l.Choices = append(l.Choices, cell.Sanitize(choice[strings.LastIndex(word, "/")+1:]))
		}
	} else if !strings.HasSuffix(line, "/") && !strings.HasSuffix(line, "=") {
		line += " "
	}
	l.setLine(line)
}
