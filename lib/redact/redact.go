// Package redact removes secrets from text that may be shared: reports, results, recordings and error messages.
//
// A Filter knows the secret values of a project, and finds them in their usual encodings. It also recognizes
// credentials by their place, such as the password in a URL, whatever their value is.
//
//	var secrets redact.Filter
//	secrets.AddSetting("DB_PASSWORD", "plum-Tiger-4471")
//	secrets.Text("login with plum-Tiger-4471 failed") // login with xxxxx failed
package redact

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"
)

// Mask replaces a secret, as in url.URL.Redacted.
const Mask = "xxxxx"

// Filter hides secrets. The zero value and nil know no values, and allow no quotes. It is safe for concurrent use.
type Filter struct {
	mu      sync.RWMutex
	secrets map[string]bool // true for those that are searched for, false for those that are also ordinary text
	public  map[string]bool // names that any report shows, in lower case
	index   *index          // nil until the next search after a change
	quotes  bool
}

// Join returns a filter that hides, in one pass, whatever one of some filters hides now. It Quotes if the first
// one does.
func Join(filters ...*Filter) *Filter {
	joined := &Filter{}
	for i, f := range filters {
		f.mu.RLock()
		for value, isSearched := range f.secrets {
			joined.add(value, isSearched && !f.public[strings.ToLower(value)])
		}
		if i == 0 {
			joined.public, joined.quotes = maps.Clone(f.public), f.quotes
		}
		maps.DeleteFunc(joined.public, func(name string, _ bool) bool { return !f.public[name] })
		f.mu.RUnlock()
	}
	return joined
}

// currentIndex returns the index of the secrets that are searched for, or nil if there are none.
func (f *Filter) currentIndex() *index {
	if f == nil {
		return nil
	}

	f.mu.Lock()
	defer f.mu.Unlock()
	if f.index != nil {
		return f.index
	}

	var searched []string
	for value, isSearched := range f.secrets {
		if isSearched {
			searched = append(searched, value)
		}
	}
	if searched != nil {
		f.index = newIndex(searched, maps.Clone(f.public))
	}
	return f.index
}

// Text returns a text without the known secrets, and without anything else that stands in the place of a credential.
// Use it for free text, such as a log line.
func (f *Filter) Text(text string) string {
	return replace(text, slices.Concat(f.find(text), f.findByPlaceInColour(text)))
}

// Values returns a text without the known secrets, and changes nothing else. Use it for text that is also data, such
// as the name of an operation.
func (f *Filter) Values(text string) string { return replace(text, f.find(text)) }

// Error returns an error whose text has passed Text, or nil.
func (f *Filter) Error(err error) error {
	if err == nil {
		return nil
	}
	if text := f.Text(err.Error()); text != err.Error() {
		return filteredError{err, text}
	}
	return err
}

type filteredError struct {
	cause error
	text  string
}

func (e filteredError) Error() string { return e.text }
func (e filteredError) Unwrap() error { return e.cause }

// Text is Filter.Text without known secrets.
func Text(text string) string { return (*Filter)(nil).Text(text) }

// span is a part of a text, in bytes.
type span struct{ start, end int }

func (s span) of(text string) string { return text[s.start:s.end] }

// replace masks parts of a text. Parts that overlap get one mask.
func replace(text string, spans []span) string {
	if len(spans) == 0 {
		return text
	}
	slices.SortFunc(spans, func(a, b span) int { return cmp.Compare(a.start, b.start) })

	var out strings.Builder
	done := 0
	for _, s := range spans {
		if s.start >= done {
			out.WriteString(text[done:s.start] + Mask)
		}
		done = max(done, s.end)
	}
	return out.String() + text[done:]
}
