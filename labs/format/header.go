package format

import (
	"bytes"
	"strconv"
	"strings"
	"unicode"

	"github.com/goccy/go-yaml"
)

// Header is the part of a lab.yaml that lists of labs show.
type Header struct {
	Title   string `yaml:"title"`
	Chapter int    `yaml:"chapter"`
	Edition int    `yaml:"edition"`
	Pattern string `yaml:"pattern"`
	Summary string `yaml:"summary"`
}

// ReadHeader reads only the header. It is much faster than Decode and does not check the rest of the file.
func ReadHeader(data []byte) (Header, error) {
	var head []byte
	keep := false
	for line := range bytes.Lines(data) {
		if key, _, found := bytes.Cut(line, []byte(":")); found && line[0] != ' ' && line[0] != '#' && line[0] != '-' {
			switch string(key) {
			case "title", "chapter", "edition", "pattern", "summary":
				keep = true
			default:
				keep = false
			}
		}
		if keep {
			head = append(head, line...)
		}
	}
	if header, ok := plainHeader(string(head)); ok {
		return header, nil
	}
	var header Header
	err := yaml.Unmarshal(head, &header)
	return header, err
}

// plainHeader reads a header whose values are all numbers or ordinary sentences on one line, and returns false for any
// other. Nearly all headers are like that, and the YAML parser would take a tenth of the time of `ddsctl lab list`.
func plainHeader(head string) (Header, bool) {
	var h Header
	texts := map[string]*string{"title": &h.Title, "pattern": &h.Pattern, "summary": &h.Summary}
	numbers := map[string]*int{"chapter": &h.Chapter, "edition": &h.Edition}
	for line := range strings.Lines(head) {
		key, value, _ := strings.Cut(strings.TrimSuffix(line, "\n"), ": ")
		number, _ := strconv.Atoi(value) // 0 if it is not a number
		switch {
		case line == "\n":
		case texts[key] != nil && plainText(value):
			*texts[key] = value
			delete(texts, key) // the parser reports duplicate keys
		case numbers[key] != nil && strconv.Itoa(number) == value:
			*numbers[key] = number
			delete(numbers, key)
		default:
			return Header{}, false
		}
	}
	return h, true
}

// plainText reports whether YAML certainly reads an unquoted value as exactly that text.
func plainText(value string) bool {
	switch strings.ToLower(value) {
	case "", "null", "true", "false":
		return false
	}
	for i, r := range value {
		if !unicode.IsLetter(r) && (i == 0 || !strings.ContainsRune("0123456789 .,;'%/()-", r)) {
			return false
		}
	}
	return !strings.HasSuffix(value, " ")
}
