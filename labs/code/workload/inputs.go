package workload

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/net/http/httpguts"

	"github.com/ddsctl/ddsctl/lib/braces"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Inputs are the values that a workload takes from outside its file. They can be secret, so they are not encoded with
// their Spec.
type Inputs struct {
	// Variables are the values of the environment variables that the workload uses.
	Variables map[string]string `json:"variables,omitempty"`
	// CSV is the text of the workload's CSV file, in UTF-8. Its first row has the headings.
	CSV string `json:"csv,omitempty"`
}

// Packed is a Spec that is encoded as JSON together with its Inputs, for the traffic client of a lab.
type Packed struct {
	Spec
	// With are the Inputs of the Spec.
	With Inputs `json:"inputs,omitzero"`
}

// Pack returns the workloads in the form that the traffic client of a lab reads.
func Pack(specs []Spec) []Packed {
	var packed []Packed
	for _, s := range specs {
		packed = append(packed, Packed{Spec: s, With: s.Inputs})
	}
	return packed
}

// variable matches ${NAME}, and $${NAME}, which stands for that text. Names are in upper case, because ${number} is a
// dollar sign and a placeholder.
var variable = lazyre.New(`\$?\$\{[A-Z_][A-Z0-9_]*\}`)

// Verbatim returns a text in which nothing is taken for an environment variable.
func Verbatim(text string) string {
	return variable.ReplaceAllStringFunc(text, func(found string) string { return "$" + found })
}

// Variables returns the sorted names of the environment variables that the workload uses.
func (s Spec) Variables() []string {
	var names []string
	s.rewrite(func(_ place, text string) string {
		for _, found := range variable.FindAllString(text, -1) {
			if found[1] != '$' {
				names = append(names, found[2:len(found)-1])
			}
		}
		return text
	})
	slices.Sort(names)
	return slices.Compact(names)
}

// ErrUnset means that a workload uses an environment variable that is not set, or is empty.
var ErrUnset = errors.New("is not set")

// Bind returns the Spec with its Inputs: the variables that it uses, and its CSV file, which read returns. If the error
// is ErrUnset, the result has all other Inputs.
func (s Spec) Bind(environment map[string]string, read func(name string) ([]byte, error)) (Spec, error) {
	s.Inputs = Inputs{}
	for _, name := range s.Variables() {
		if value := environment[name]; value != "" {
			if s.Inputs.Variables == nil {
				s.Inputs.Variables = map[string]string{}
			}
			s.Inputs.Variables[name] = value
		}
	}
	if s.CSV != "" {
		text, err := read(s.CSV)
		if err != nil {
			return s, fmt.Errorf("read the CSV file: %w", err)
		}
		if s, err = s.withRows(text); err != nil {
			return s, fmt.Errorf("csv: %s %w", s.CSV, err)
		}
		if err := s.Validate(); err != nil {
			return s, err
		}
		if err := s.checkFit(); err != nil {
			return s, fmt.Errorf("csv: %s %w", s.CSV, err)
		}
	}
	_, err := s.Expand()
	return s, err
}

// Folder returns a function for Bind that reads the files in a folder, and refuses paths and symbolic links that lead out
// of it: a stranger's workload must not send other files of the user.
func Folder(dir string) func(name string) ([]byte, error) {
	return func(name string) ([]byte, error) {
		if !filepath.IsLocal(name) {
			return nil, fmt.Errorf("%s is outside the folder %s: copy it there, and use a relative path", name, dir)
		}
		root, err := os.OpenRoot(dir)
		if err != nil {
			return nil, err
		}
		defer func() { _ = root.Close() }()
		text, err := userfile.ReadIn(root.FS(), filepath.ToSlash(filepath.Clean(name)), userfile.Data)
		if err != nil {
			return nil, fmt.Errorf("in the folder %s: %w", dir, err)
		}
		return text, nil
	}
}

// WithMix returns the Spec with the mix of the Change in place of its own mix or steps.
func (c Change) WithMix(s Spec) Spec {
	s.Mix, s.Steps = c.Mix, nil
	if len(c.Variables) > 0 {
		all := maps.Clone(c.Variables)
		for name, value := range s.Inputs.Variables {
			all[name] = cmp.Or(all[name], value)
		}
		s.Inputs.Variables = all
	}
	return s.withColumnNames()
}

// Expand returns the Spec with the values of its variables, each escaped for its place. The result is only for sending
// requests, because it contains the secrets.
func (s Spec) Expand() (Spec, error) {
	if s.CSV != "" && s.Inputs.CSV == "" {
		return s, fmt.Errorf("the CSV file %s has not been read: call Bind first", s.CSV)
	}
	var err error
	expanded := s.rewrite(func(in place, text string) string {
		return variable.ReplaceAllStringFunc(text, func(found string) string {
			if found[1] == '$' {
				return found[1:]
			}
			name := found[2 : len(found)-1]
			value, set := s.Inputs.Variables[name]
			switch {
			case !set:
				err = fmt.Errorf("the environment variable %s %w: set it, or write $%s to send this text", name, ErrUnset, found)
			case in.header != "" && !httpguts.ValidHeaderFieldValue(value):
				err = fmt.Errorf("the environment variable %s has a line break or a control character, which the header %s cannot contain", name, in.header)
			case in.url:
				return escapeURL(value)
			case in.json:
				return escapeJSON(value)
			}
			return value
		})
	})
	return expanded, err
}

func escapeURL(text string) string { return strings.ReplaceAll(url.QueryEscape(text), "+", "%20") }

func escapeJSON(text string) string {
	quoted, _ := json.Marshal(text) // a string can always be encoded
	return string(quoted[1 : len(quoted)-1])
}

// place is where a text of a workload is sent.
type place struct {
	header    string // name of the header
	url, json bool
	password  bool // an argument of the Redis command AUTH
}

// rewrite returns a copy of the Spec in which change has replaced each text that can contain a variable or a secret.
func (s Spec) rewrite(change func(in place, text string) string) Spec {
	each := func(in place, texts []string) []string {
		texts = slices.Clone(texts)
		for i := range texts {
			texts[i] = change(in, texts[i])
		}
		return texts
	}
	s.Target, s.Setup = each(place{url: true}, s.Target), each(place{}, s.Setup)
	s.Mix, s.Steps = slices.Clone(s.Mix), slices.Clone(s.Steps)
	for _, ops := range [][]Operation{s.Mix, s.Steps} {
		for i := range ops {
			op := &ops[i]
			op.Path = change(place{url: true}, op.Path)
			op.Body = change(place{url: op.FormBody(), json: braces.JSONValues(op.Body) > 0}, op.Body)
			op.Statement = change(place{}, op.Statement)
			op.ExpectBody = change(place{}, op.ExpectBody)
			if last := len(op.Command) - 1; last > 0 && strings.EqualFold(op.Command[0], "AUTH") {
				op.Command = append(each(place{}, op.Command[:last]), change(place{password: true}, op.Command[last]))
			} else {
				op.Command = each(place{}, op.Command)
			}
			op.Headers = maps.Clone(op.Headers)
			for _, name := range slices.Sorted(maps.Keys(op.Headers)) {
				op.Headers[name] = change(place{header: name}, op.Headers[name])
			}
		}
	}
	return s
}
