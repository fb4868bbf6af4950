package redact

import "strings"

// This file keeps what a project's programs print out of errors. No filter can know every secret in such a text.

// Withheld takes the place of a text that may not be quoted.
const Withheld = "(output withheld without --show-logs)"

// AllowQuotes lets reports and errors quote what the project's programs print. Call it before the filter is shared.
func (f *Filter) AllowQuotes() { f.quotes = true }

// Quotes reports whether AllowQuotes was called. It is false for the zero value and nil.
func (f *Filter) Quotes() bool { return f != nil && f.quotes }

// Quote returns an error with what a program has printed, after a separator and without secrets. Unless the filter
// Quotes, the error says Withheld instead, and only Reveal returns the text.
func (f *Filter) Quote(err error, separator, printed string) error {
	if printed == "" {
		return err
	}

	whole := err.Error() + separator + f.Text(printed)
	if f.Quotes() {
		return filteredError{err, whole}
	}
	return withheldError{filteredError{err, err.Error() + " " + Withheld}, whole}
}

type withheldError struct {
	filteredError

	whole string
}

// Reveal returns the text of an error with everything that Quote has withheld. Print it only to a terminal.
func Reveal(err error) string { return revealIn(err.Error(), err) }

func revealIn(text string, err error) string {
	switch e := err.(type) { //nolint:errorlint // it visits each error of the tree
	case withheldError:
		return strings.Replace(text, e.text, e.whole, 1)
	case interface{ Unwrap() error }:
		return revealIn(text, e.Unwrap())
	case interface{ Unwrap() []error }:
		for _, cause := range e.Unwrap() {
			text = revealIn(text, cause)
		}
	}
	return text
}
