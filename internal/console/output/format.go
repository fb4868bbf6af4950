// Package output prints data and progress: tables for people, JSON and YAML for programs, live progress on terminals
// and plain lines elsewhere.
package output

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"io"

	"github.com/goccy/go-yaml"
)

// Format is the output format of a command.
type Format string

// Output formats. JSON must stay compatible; tables are for people and can change.
const (
	Table Format = "table"
	JSON  Format = "json"
	YAML  Format = "yaml"
)

var formats = []Format{Table, JSON, YAML}

// String, Set and Type make Format usable as a flag.
func (f *Format) String() string { return string(*f) }

// Type returns the name of the flag's value in help texts.
func (f *Format) Type() string { return "format" }

// Set sets the format, or returns an error if it is unknown.
func (f *Format) Set(s string) error {
	for _, known := range formats {
		if s == string(known) {
			*f = known
			return nil
		}
	}
	return fmt.Errorf("unknown format %q: use table, json or yaml", s)
}

// Print writes data to w as JSON or YAML, or rows as a table. An empty list is [], never null.
func Print(w io.Writer, f Format, data any, table Rows) error {
	switch f {
	case JSON:
		return WriteJSON(w, data, jsontext.EscapeForHTML(false), jsontext.WithIndent("  "))
	case YAML:
		// Convert via JSON, so that both formats have the same keys.
		raw, err := json.Marshal(data, documented)
		if err != nil {
			return err
		}
		text, err := yaml.JSONToYAML(raw)
		if err != nil {
			return err
		}
		_, err = w.Write(text)
		return err
	default:
		return table.write(w)
	}
}
