package readable

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// object is a JSON object with the order of its fields.
type object []field

type field struct {
	name  string
	value any // object, []any, string, json.Number, bool or nil
}

// Text formats JSON for people: a list of objects as a table, and the fields of an object on lines of their own. Numbers are
// rounded to three digits, and times are relative to now.
func Text(data []byte) (string, error) {
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	value, err := decode(decoder)
	if err != nil {
		return "", err
	}
	if _, err := decoder.Token(); !errors.Is(err, io.EOF) {
		return "", errors.New("more than one JSON value")
	}
	var text strings.Builder
	write(&text, value)
	return text.String(), nil
}

func decode(decoder *json.Decoder) (any, error) {
	token, err := decoder.Token()
	if err != nil {
		return nil, err
	}
	switch token {
	case json.Delim('{'):
		fields := object{}
		for decoder.More() {
			name, err := decoder.Token()
			if err != nil {
				return nil, err
			}
			value, err := decode(decoder)
			if err != nil {
				return nil, err
			}
			fields = append(fields, field{fmt.Sprint(name), value})
		}
		_, err = decoder.Token()
		return fields, err
	case json.Delim('['):
		list := []any{}
		for decoder.More() {
			value, err := decode(decoder)
			if err != nil {
				return nil, err
			}
			list = append(list, value)
		}
		_, err = decoder.Token()
		return list, err
	}
	return token, nil
}

func write(w io.Writer, value any) {
	switch value := value.(type) {
	case object:
		writeObject(w, value)
	case []any:
		writeList(w, value)
	default:
		fmt.Fprintln(w, word(value))
	}
}

// writeObject writes the fields, and then the tables in it.
func writeObject(w io.Writer, o object) {
	var tables object
	var rows [][]string
	for _, f := range o {
		if isTable(f.value) {
			tables = append(tables, f)
			continue
		}
		rows = append(rows, []string{word(f.name), word(f.value)})
	}
	align(w, rows)
	for i, f := range tables {
		if i > 0 || len(tables) < len(o) {
			fmt.Fprintf(w, "\n%s:\n", word(f.name))
		}
		write(w, f.value)
	}
}

func isTable(value any) bool {
	list, ok := value.([]any)
	return ok && slices.ContainsFunc(list, func(one any) bool { _, ok := one.(object); return ok })
}

// writeList writes a table if the list contains objects, and otherwise one value on each line.
func writeList(w io.Writer, list []any) {
	if len(list) == 0 {
		fmt.Fprintln(w, "none")
		return
	}
	if !isTable(list) {
		for _, value := range list {
			fmt.Fprintln(w, word(value))
		}
		return
	}
	var names []string
	for _, value := range list {
		row, _ := value.(object)
		for _, f := range row {
			if !slices.Contains(names, f.name) {
				names = append(names, f.name)
			}
		}
	}
	header := make([]string, len(names))
	for i, name := range names {
		header[i] = strings.ToUpper(word(name))
	}
	rows := [][]string{header}
	for _, value := range list {
		row, _ := value.(object)
		words := make([]string, len(names))
		for i, name := range names {
			if at := slices.IndexFunc(row, func(f field) bool { return f.name == name }); at >= 0 {
				words[i] = word(row[at].value)
			}
		}
		rows = append(rows, words)
	}
	align(w, rows)
}

// align writes rows with the same number of words in columns.
func align(w io.Writer, rows [][]string) {
	widths := map[int]int{}
	for _, row := range rows {
		for i, word := range row {
			widths[i] = max(widths[i], utf8.RuneCountInString(word))
		}
	}
	for _, row := range rows {
		var line strings.Builder
		for i, word := range row {
			fmt.Fprintf(&line, "%-*s  ", widths[i], word)
		}
		fmt.Fprintln(w, strings.TrimRight(line.String(), " "))
	}
}

// word formats a value within a line.
func word(value any) string {
	switch value := value.(type) {
	case nil:
		return "-"
	case json.Number:
		return number(value)
	case string:
		if at, err := time.Parse(time.RFC3339Nano, value); err == nil {
			return relative(time.Since(at))
		}
		return strings.Map(func(r rune) rune {
			if !unicode.IsPrint(r) {
				return ' ' // text from users must not break the table
			}
			return r
		}, value)
	case []any:
		if len(value) == 0 {
			return "none"
		}
		words := make([]string, len(value))
		for i, one := range value {
			words[i] = word(one)
		}
		return strings.Join(words, ", ")
	case object:
		words := make([]string, len(value))
		for i, f := range value {
			words[i] = word(f.name) + " " + word(f.value)
		}
		return strings.Join(words, ", ")
	}
	return fmt.Sprint(value)
}

// number rounds fractions to three digits.
func number(n json.Number) string {
	x, err := n.Float64()
	if err != nil || x == math.Trunc(x) {
		return n.String()
	}
	before := 1 // digits before the decimal point; negative for leading zeros after it
	if x != 0 {
		before = int(math.Floor(math.Log10(math.Abs(x)))) + 1
	}
	return strconv.FormatFloat(x, 'f', max(0, 3-before), 64)
}

// relative formats the time since an event.
func relative(since time.Duration) string {
	if since < 0 {
		return "in " + (-since).Round(time.Second).String()
	}
	return since.Round(time.Second).String() + " ago"
}
