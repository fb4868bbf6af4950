package answerfile

import (
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// The functions of this file edit YAML line by line, which keeps the comments and the layout of everything else.

// positions finds the paths of a decoded YAML file.
type positions interface {
	Problem(path, format string, args ...any) diag.Problem
}

// replaceValues replaces values in a YAML file. values maps their paths to the new texts.
func replaceValues(file positions, text []byte, values map[string]string) ([]byte, error) {
	lines := strings.SplitAfter(string(text), "\n")
	place := func(path string) diag.Problem { return file.Problem(path, "must be on its own line") }
	lastFirst := func(a, b string) int { return place(b).Line - place(a).Line }
	for _, path := range slices.SortedFunc(maps.Keys(values), lastFirst) {
		key := path[strings.LastIndex(path, ".")+1:]
		var ok bool
		if lines, ok = replaceValue(lines, place(path).Line-1, key, values[path]); !ok {
			return nil, hint.Wrap(diag.Problems{place(path)}.Err(),
				"write `%s:` on its own line; nothing was changed", key)
		}
	}
	return []byte(strings.Join(lines, "")), nil
}

// blockKey matches a line that starts with a key of a mapping in block style.
var blockKey = lazyre.New(`^[ -]*[a-z]+:`)

// appendEntry adds a line to the end of the mapping at a path, which must be in block style. Earlier lines keep their
// numbers.
func appendEntry(file positions, lines []string, path, entry string) ([]string, error) {
	at := file.Problem(path, "must have one key per line, without an anchor, so that the sealed answer can be added")
	indent, end := at.Column-1, at.Line
	if end > len(lines) || !blockKey.MatchString(lines[end-1]) ||
		len(lines[end-1])-len(strings.TrimLeft(lines[end-1], " -")) != indent {
		return nil, diag.Problems{at}.Err()
	}
	for i := end; i < len(lines); i++ {
		text := strings.TrimSpace(lines[i])
		depth := len(lines[i]) - len(strings.TrimLeft(lines[i], " "))
		if text == "" || text[0] == '#' && depth <= indent {
			continue
		}
		if depth < indent {
			break
		}
		end = i + 1
	}
	lines[end-1] = strings.TrimSuffix(lines[end-1], "\n") + "\n"
	return slices.Insert(lines, end, strings.Repeat(" ", indent)+entry+"\n"), nil
}

// replaceValue replaces the value of a key in block style. The value starts at the given line, and includes all lines
// that are indented deeper than the key.
func replaceValue(lines []string, at int, key, value string) ([]string, bool) {
	start := at
	for start >= 0 && !strings.HasPrefix(strings.TrimLeft(lines[start], " -"), key+":") {
		start--
		if at-start > 1 { // a value may start on the line after its key
			return nil, false
		}
	}
	if start < 0 {
		return nil, false
	}
	prefix := lines[start][:len(lines[start])-len(strings.TrimLeft(lines[start], " -"))]
	end := start + 1
	for end < len(lines) {
		line := lines[end]
		isItem := strings.HasPrefix(line, strings.Repeat(" ", len(prefix))+"- ") // a list needs no deeper indentation
		if strings.TrimSpace(line) != "" && len(line)-len(strings.TrimLeft(line, " ")) <= len(prefix) && !isItem {
			break
		}
		end++
	}
	for end > start+1 && strings.TrimSpace(lines[end-1]) == "" { // keep the empty lines after it
		end--
	}
	entry := prefix + key + ": " + block(value, len(prefix)+2)
	if key == misconceptionsKey { // in plain text, the lines are a mapping and not a literal block
		entry = strings.Replace(entry, ": |\n", ":\n", 1)
	}
	return slices.Concat(lines[:start], []string{entry + "\n"}, lines[end:]), true
}

const misconceptionsKey = "misconceptions"

// block formats a value: a word unchanged, and a text as a literal block.
func block(value string, indent int) string {
	if !strings.ContainsAny(value, " \n") {
		return value
	}
	text, head := strings.TrimRight(value, "\n"), "|"
	switch len(value) - len(text) {
	case 0:
		head = "|-"
	case 1:
	default:
		text, head = strings.TrimSuffix(value, "\n"), "|+"
	}
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if line != "" {
			lines[i] = strings.Repeat(" ", indent) + line
		}
	}
	return head + "\n" + strings.Join(lines, "\n")
}
