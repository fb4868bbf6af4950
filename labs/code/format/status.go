package format

import (
	"fmt"
	"strconv"
	"strings"
)

// StatusRange is an HTTP status or a range of statuses, written as 200 or 200-299.
type StatusRange [2]int

// UnmarshalText reads a status or a range.
func (r *StatusRange) UnmarshalText(text []byte) error {
	low, high, ranged := strings.Cut(string(text), "-")
	if !ranged {
		high = low
	}
	var parsed StatusRange
	for i, word := range []string{low, high} {
		code, err := strconv.Atoi(strings.TrimSpace(word))
		if err != nil || code < 100 || code > 599 {
			return fmt.Errorf("%q is not an HTTP status such as 200, or a range such as 200-299", text)
		}
		parsed[i] = code
	}
	if parsed[0] > parsed[1] {
		return fmt.Errorf("%q is an empty range", text)
	}
	*r = parsed
	return nil
}

// MarshalText returns the range as text.
func (r StatusRange) MarshalText() ([]byte, error) {
	switch {
	case r == StatusRange{}:
		return nil, nil
	case r[0] == r[1]:
		return fmt.Appendf(nil, "%d", r[0]), nil
	}
	return fmt.Appendf(nil, "%d-%d", r[0], r[1]), nil
}

// Schema describes the range to editors.
func (StatusRange) Schema() string {
	return `{
		"description": "an HTTP status, or a range such as 200-299",
		"oneOf": [
			{"type": "integer", "minimum": 100, "maximum": 599},
			{"type": "string", "pattern": "^[1-5][0-9][0-9](-[1-5][0-9][0-9])?$"}
		]
	}`
}
