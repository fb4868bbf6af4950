package protocol

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/braces"
)

// template is a text with placeholders.
type template []part

type part struct {
	literal []byte
	fill    byte     // 0 for literal text; 'k', 'n', 'v' for {key}, {number}, {value}; 'x' for one of Config.Names
	slot    int      // index into Config.Names
	escape  escaping // of the key or the named value
	// address marks a named value at the start of a path, which Request.Address replaces.
	address bool
}

// escaping is how a value is written in its place.
type escaping uint8

const (
	asItIs escaping = iota
	inLine
	inJSON
	inURL
)

func (e escaping) append(b, value []byte) []byte {
	switch e {
	case inLine:
		return appendInLine(b, value)
	case inJSON:
		return appendInJSON(b, value)
	case inURL:
		return appendEscaped(b, value)
	default:
		return append(b, value...)
	}
}

// size returns the length of what append appends.
func (e escaping) size(value []byte) int {
	if e == asItIs {
		return len(value)
	}
	var room [256]byte
	return len(e.append(room[:0], value))
}

func newTemplate(text string, names ...string) template { return parseTemplate(text, names, nil) }

// httpTemplate returns a template in which the braces of other languages are not placeholders.
func httpTemplate(text string, names []string) template {
	return parseTemplate(text, names, braces.Literals(text))
}

func parseTemplate(text string, names []string, literals map[int]braces.Language) template {
	known := map[string]part{"key": {fill: 'k'}, "number": {fill: 'n'}, "value": {fill: 'v'}}
	for i, name := range names {
		known[name] = part{fill: 'x', slot: i}
	}
	var t template
	done, open := 0, -1
	for i := range len(text) {
		if text[i] == '{' {
			open = i
		}
		if text[i] != '}' || open < 0 {
			continue
		}
		if p, ok := known[text[open+1:i]]; ok && literals[open] == 0 {
			if open > done {
				t = append(t, part{literal: []byte(text[done:open])})
			}
			t, done = append(t, p), i+1
		}
		open = -1
	}
	if done < len(text) {
		t = append(t, part{literal: []byte(text[done:])})
	}
	return t
}

// pathTemplate returns the template for the path and query of a request.
func pathTemplate(config Config, op workload.Operation) template {
	path := cmp.Or(op.Path, config.Target.Path)
	if t := httpTemplate(path, config.Names); len(t) > 0 && t[0].fill == 'x' {
		t[0].address = true
		return t
	}
	return httpTemplate("/"+strings.TrimPrefix(path, "/"), config.Names)
}

// headerTemplate returns a template in which a value cannot end its line.
func headerTemplate(text string, names []string) template {
	t := httpTemplate(text, names)
	for i := range t {
		t[i].escape = inLine
	}
	return t
}

// bodyTemplate returns a template that escapes values in a form, and in the strings of JSON.
func bodyTemplate(op workload.Operation, names []string) template {
	t := httpTemplate(op.Body, names)
	form := op.FormBody()
	json := braces.IsJSON(op.Body, op.Headers)
	quoted := false
	for i, p := range t {
		for j := 0; j < len(p.literal); j++ {
			switch p.literal[j] {
			case '\\':
				j++
			case '"':
				quoted = !quoted
			}
		}
		switch {
		case json && quoted:
			t[i].escape = inJSON
		case form:
			t[i].escape = inURL
		}
	}
	return t
}

// appendNamed appends the value of one of Config.Names.
func (p *part) appendNamed(b []byte, r *Request) []byte { return p.escape.append(b, r.Named[p.slot]) }

func appendInLine(b, value []byte) []byte {
	for _, c := range value {
		if c < ' ' && c != '\t' || c == 0x7f {
			c = ' '
		}
		b = append(b, c)
	}
	return b
}

func appendInJSON(b, value []byte) []byte {
	for _, c := range value {
		switch {
		case c == '"' || c == '\\':
			b = append(b, '\\', c)
		case c < ' ':
			b = append(b, '\\', 'u', '0', '0', hexDigits[c>>4], hexDigits[c&15])
		default:
			b = append(b, c)
		}
	}
	return b
}

// fixed reports whether the text is the same for all requests.
func (t template) fixed() bool { return len(t) == 0 || len(t) == 1 && t[0].fill == 0 }

// append appends the text for a request to b.
func (t template) append(b []byte, r *Request) []byte {
	for i := range t {
		switch t[i].fill {
		case 0:
			b = append(b, t[i].literal...)
		case 'k':
			b = t[i].escape.append(b, r.Key)
		case 'n':
			b = strconv.AppendUint(b, r.Number, 10)
		case 'v':
			b = append(b, r.Value...)
		case 'x':
			b = t[i].appendNamed(b, r)
		}
	}
	return b
}

// appendEscaped is like append, but escapes the inserted values for the path or query of a URL.
func (t template) appendEscaped(b []byte, r *Request) []byte {
	for i := range t {
		switch t[i].fill {
		case 0:
			b = append(b, t[i].literal...)
		case 'k':
			b = appendEscaped(b, r.Key)
		case 'n':
			b = strconv.AppendUint(b, r.Number, 10)
		case 'v':
			b = appendEscaped(b, r.Value)
		case 'x':
			b = t[i].appendToPath(b, r)
		}
	}
	return b
}

// appendToPath appends the value of one of Config.Names to a path.
func (p *part) appendToPath(b []byte, r *Request) []byte {
	if p.address && r.Address != "" {
		return append(b, r.Address...)
	}
	if p.address {
		b = append(b, '/')
	}
	return appendEscaped(b, r.Named[p.slot])
}

// size returns the length of the text that append appends.
func (t template) size(r *Request) int {
	n := 0
	for i := range t {
		switch t[i].fill {
		case 0:
			n += len(t[i].literal)
		case 'k':
			n += t[i].escape.size(r.Key)
		case 'n':
			n += digits(r.Number)
		case 'v':
			n += len(r.Value)
		case 'x':
			n += t[i].escape.size(r.Named[t[i].slot])
		}
	}
	return n
}

func digits(n uint64) int {
	count := 1
	for ; n >= 10; n /= 10 {
		count++
	}
	return count
}

const hexDigits = "0123456789ABCDEF"

func appendEscaped(b, text []byte) []byte {
	for _, c := range text {
		if 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || c == '-' || c == '_' || c == '.' || c == '~' || c == ':' {
			b = append(b, c)
		} else {
			b = append(b, '%', hexDigits[c>>4], hexDigits[c&15])
		}
	}
	return b
}
