package experiment

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/trylist"
)

const (
	// maxNamed is the number of changed settings up to which an edit is named after one. More are named after the file.
	maxNamed = 4
	// maxSetting is the width of a setting in a name.
	maxSetting = 22
)

// editName returns a new name for the row of an edit, such as "your limit: 100". Of several settings, it names one
// that no other row does, and counts the others.
func (l Log) editName(lines []trylist.Line) string {
	name, settings := "your edit", settingsIn(lines)
	switch {
	case len(settings) > maxNamed:
		name = "your " + shortened(lines[0].Where)
	case len(settings) > 0:
		isNew := func(setting string) bool {
			names := func(e Entry) bool { return strings.HasPrefix(e.Design+" ", "your "+setting+" ") }
			return !slices.ContainsFunc(l, names)
		}
		name = "your " + settings[max(slices.IndexFunc(settings, isNew), 0)]
		if len(settings) > 1 {
			name += fmt.Sprintf(" +%d", len(settings)-1)
		}
	}

	free := name
	for n := 2; slices.ContainsFunc(l, func(e Entry) bool { return e.Design == free }); n++ {
		free = fmt.Sprintf("%s #%d", name, n)
	}
	return free
}

// settingsIn returns the new values in some lines, each behind its key. Replicas that change alike count once.
func settingsIn(lines []trylist.Line) (settings []string) {
	onlyRemoves := !slices.ContainsFunc(lines, func(l trylist.Line) bool { return l.Added })
	for _, line := range lines {
		var found []string
		switch {
		case onlyRemoves:
			found = []string{"cut: " + strings.Join(wordsOf(line), " ")}
		case line.Added:
			found = newValues(wordsOf(line), replacedBy(line, lines))
		}

		for _, setting := range found {
			if setting = shortened(setting); !slices.Contains(settings, setting) {
				settings = append(settings, setting)
			}
		}
	}
	return settings
}

// wordsOf returns the words of a line without their brackets and quotes, and without a comment.
func wordsOf(line trylist.Line) []string {
	text, _, _ := strings.Cut(line.Text, " # ")
	words := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(` ,;"'[]{}`, r) })
	for i, word := range words {
		if strings.HasSuffix(word, ":") { // the last part of a key's path is enough
			words[i] = word[strings.LastIndexByte(word, '.')+1:]
		}
	}
	return words
}

// replacedBy returns the words of the removed line that begins most like an added one, or nil.
func replacedBy(added trylist.Line, lines []trylist.Line) (replaced []string) {
	words, longest := wordsOf(added), 0
	for _, line := range lines {
		old := wordsOf(line)
		if shared := sharedStart(words, old); !line.Added && line.Where == added.Where && shared > longest {
			replaced, longest = old, shared
		}
	}
	return replaced
}

func sharedStart(a, b []string) (n int) {
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}

// newValues returns the words of a line that differ from those of an old one, with the keys before them.
func newValues(words, old []string) (values []string) {
	from := func(i int) int {
		key := i - 1
		for key > 0 && !strings.ContainsFunc(words[key], unicode.IsLetter) { // such as =
			key--
		}
		return max(key, 0)
	}
	if len(words) != len(old) {
		return []string{strings.Join(words[from(sharedStart(words, old)):], " ")}
	}

	for i, word := range words {
		if word != old[i] {
			values = append(values, strings.Join(words[from(i):i+1], " "))
		}
	}
	return values
}

// shortened cuts the middle of a setting, because its value is at the end.
func shortened(setting string) string { return cell.Middle(cell.Sanitize(setting), maxSetting) }
