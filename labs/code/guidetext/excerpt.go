package guidetext

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file fills the code blocks of a guide from the files that they quote. Such a block follows the name of its file,
// and says where the lines begin and, optionally, where they end:
//
//	`haproxy.cfg`:
//
//	```text from="backend shards" to="server shard-3"
//	```

// Excerpt is a code block that quotes a file.
type Excerpt struct {
	File string
	Line int    // of the file's name in the guide
	Code string // as the guide has it

	from, to string // quoted; to can be empty
}

const quoted = `"(?:[^"\\\n]|\\.)+"`

// block matches the introduction with the file's name, the selection with from and to, and the code.
var block = lazyre.New("(?m)^(`([^`\n]+)`:\n+```[\\w-]+)" +
	"( from=(" + quoted + ")(?: to=(" + quoted + "))?) *\n((?s:.*?))^```$")

// FillExcerpts returns a guide in which each excerpt has the code that the function returns for it.
func FillExcerpts(guide string, code func(Excerpt) string) string {
	return block.ReplaceAllStringFunc(guide, func(text string) string {
		parts := block.FindStringSubmatch(text)
		before, _, _ := strings.Cut(guide, text)
		e := Excerpt{
			File: parts[2], from: parts[4], to: parts[5], Code: parts[6], Line: 1 + strings.Count(before, "\n"),
		}
		return parts[1] + parts[3] + "\n" + code(e) + "```"
	})
}

// Excerpts returns the excerpts of a guide.
func Excerpts(guide string) (all []Excerpt) {
	FillExcerpts(guide, func(e Excerpt) string {
		all = append(all, e)
		return e.Code
	})
	return all
}

// PlainExcerpts returns a guide whose excerpts are ordinary code blocks.
func PlainExcerpts(guide string) string { return block.ReplaceAllString(guide, "${1}\n${6}```") }

// OfImage reports whether the file is one of ddsctl's own sources, which a lab's folder does not contain.
func (e Excerpt) OfImage() bool { return strings.HasPrefix(e.File, "images/") }

// Read returns the lines that the excerpt selects in its file, without their common indentation.
func (e Excerpt) Read(readFile func(name string) ([]byte, error)) (string, error) {
	source, err := readFile(e.File)
	if err != nil {
		return "", err
	}
	lines := strings.Split(strings.ReplaceAll(string(source), "\r\n", "\n"), "\n")

	starts := linesWith(lines, e.from)
	if len(starts) != 1 {
		return "", fmt.Errorf("from=%s must be in one line of %s, but is in %d", e.from, e.File, len(starts))
	}
	lines = lines[starts[0]:]

	length := blockLength(lines)
	if e.to != "" {
		ends := linesWith(lines[1:], e.to)
		if len(ends) == 0 {
			return "", fmt.Errorf("to=%s is in no line of %s after from=%s", e.to, e.File, e.from)
		}
		length = ends[0] + 2
	}

	code := dedent(lines[:length])
	if strings.Contains(code, "```") { // the rest would become a part of the guide, perhaps with commands
		return "", errors.New("an excerpt cannot contain ```; choose other lines of " + e.File)
	}
	return code, nil
}

// linesWith returns the indexes of the lines that contain a quoted text.
func linesWith(lines []string, quotedText string) (found []int) {
	text, err := strconv.Unquote(quotedText)
	if err != nil {
		return nil
	}

	for i, line := range lines {
		if strings.Contains(line, text) {
			found = append(found, i)
		}
	}
	return found
}

var (
	preamble = lazyre.New(`^\s*(//|#|--|@)`) // a comment or a decorator
	closing  = lazyre.New(`^\s*([})\]]|</|(done|fi|esac|else|elif|except|finally)\b)`)
)

// blockLength counts the leading comments, the line that they describe, and the lines that belong to that one.
func blockLength(lines []string) int {
	head := 0
	for head < len(lines)-1 && preamble.MatchString(lines[head]) {
		head++
	}

	last := head
	for i := head + 1; i < len(lines); i++ {
		if strings.TrimSpace(lines[i]) == "" {
			continue
		}
		depth := indentation(lines[i]) - indentation(lines[head])
		if depth < 0 || (depth == 0 && !closing.MatchString(lines[i])) {
			break
		}
		last = i
	}
	return last + 1
}

func indentation(line string) int { return len(line) - len(strings.TrimLeft(line, " \t")) }

// dedent removes the common indentation. A tab becomes two spaces, so that few lines wrap in 80 columns.
func dedent(lines []string) string {
	common := indentation(lines[0])
	for _, line := range lines {
		if strings.TrimSpace(line) != "" {
			common = min(common, indentation(line))
		}
	}

	var code strings.Builder
	for _, line := range lines {
		line = strings.ReplaceAll(line[min(common, len(line)):], "\t", "  ")
		code.WriteString(strings.TrimRight(line, " ") + "\n")
	}
	return code.String()
}
