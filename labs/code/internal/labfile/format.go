package labfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"

	"go.yaml.in/yaml/v4"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// ReadFormat reads the lab.yaml if there is one, without its answers file.
func (f Folder) ReadFormat() (*format.Lab, error) {
	text, err := ReadText(f.Files, Format)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil // a plain Compose project has none
	}
	if err != nil {
		return nil, fmt.Errorf("open the lab in %s: %w", f.Shown, err)
	}
	lab, err := format.Decode(f.ShownFile(Format), text)
	if err != nil {
		return nil, hint.Wrap(err,
			"docs/authors/lab-format.md explains the keys; with `ddsctl lab schema`, an editor can complete them")
	}

	for i := range lab.Experiments {
		format.SupplyImplied(&lab.Experiments[i])
	}
	return lab, nil
}

// ReplaceFormat replaces a lab.yaml atomically, after checking that the new text is valid.
func ReplaceFormat(name string, text []byte) error {
	if _, err := format.Decode(name, text); err != nil {
		return fmt.Errorf("%s was not changed, because the result would be invalid: %w", name, err)
	}
	return Replace(name, text)
}

// SameFormat reports whether two lab.yaml files are equal apart from their answers, seals and comments. Their bytes
// cannot be compared, because each version of ddsctl may seal a copy with other salts.
func SameFormat(a, b []byte) bool {
	meaning := func(text []byte) ([]byte, error) {
		lab, err := format.Decode(Format, text)
		if err != nil {
			return nil, err
		}
		lab.Answers, lab.CopyOf = "", ""
		for i, e := range lab.Exercises {
			lab.Exercises[i].Explanation, lab.Exercises[i].Misconceptions = format.Secret{}, format.Misconceptions{}
			lab.Exercises[i].Personal = nil // older copies have no personal forms
			if e.Predict != nil {
				e.Predict.Answer, e.Predict.Control = format.Answer{}, format.Secret{}
			}
		}
		return json.Marshal(lab)
	}
	a, errA := meaning(a)
	b, errB := meaning(b)
	return errA == nil && errB == nil && bytes.Equal(a, b)
}

// InBlockStyle returns valid YAML with each value on its own line, which sealing needs, and without comments, which may
// give an answer away. It returns nil if it fails.
func InBlockStyle(text []byte) []byte {
	var root yaml.Node
	if yaml.Unmarshal(text, &root) != nil {
		return nil
	}
	var restyle func(n *yaml.Node)
	restyle = func(n *yaml.Node) {
		n.HeadComment, n.LineComment, n.FootComment = "", "", ""
		n.Style &^= yaml.FlowStyle
		if n.Style&yaml.FoldedStyle != 0 {
			n.Style = yaml.LiteralStyle
		}
		if n.Tag == "!!merge" {
			n.Tag = ""
		}
		for _, inner := range n.Content {
			restyle(inner)
		}
	}
	restyle(&root)
	text, _ = yaml.Marshal(&root)
	return text
}
