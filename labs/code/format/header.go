package format

import (
	"bytes"

	"github.com/goccy/go-yaml"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Header is the part of a lab.yaml that lists of labs show.
type Header struct {
	Title   string `yaml:"title"`
	Chapter int    `yaml:"chapter"`
	Edition int    `yaml:"edition"`
	Pattern string `yaml:"pattern"`
	Summary string `yaml:"summary"`
	// ShortPath reports whether the lab is on the short path of `ddsctl learn`.
	ShortPath bool `yaml:"short_path"`
	// Section and Terms are what a search finds the lab by.
	Section string          `yaml:"section"`
	Terms   guidetext.Terms `yaml:"terms"`
}

// ReadHeader parses only the keys of the header, wherever they are in the file. It is much faster than Decode and does
// not check the rest of the file.
func ReadHeader(data []byte) (Header, error) {
	var head []byte
	keep := false
	for line := range bytes.Lines(data) {
		if key, _, found := bytes.Cut(line, []byte(":")); found && line[0] != ' ' && line[0] != '#' && line[0] != '-' {
			switch string(key) {
			case "title", "chapter", "edition", "pattern", "section", "terms", "summary", "short_path":
				keep = true
			default:
				keep = false
			}
		}
		if keep {
			head = append(head, line...)
		}
	}
	var header Header
	if err := strict.Check("the header", head, userfile.Text); err != nil {
		return header, err
	}
	err := yaml.Unmarshal(head, &header)
	return header, err
}
