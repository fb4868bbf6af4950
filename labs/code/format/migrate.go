package format

import (
	"fmt"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// steps convert the text of a lab.yaml from the version that is their index to the next one. If a change of the format
// breaks older files, add a step at the end and increase Version.
var steps = [Version]func(text string) string{
	0: withVersion,
}

// Migrate converts the text of a lab.yaml to Version, and returns the original version. It keeps comments and the order
// of keys. A file without a version has version 0.
func Migrate(name string, data []byte) (text []byte, from int, err error) {
	if err := strict.Check(name, data, userfile.Text); err != nil {
		return nil, 0, err
	}
	from, err = versionOf(data)
	if err != nil {
		if _, clearer := Decode(name, data); clearer != nil {
			return nil, 0, clearer
		}
		return nil, 0, fmt.Errorf("%s: %w", name, err)
	}
	if problem := tooNew(name, data); problem != nil {
		return nil, from, problem
	}
	if from < 0 || from > Version {
		return nil, from, fmt.Errorf("%s: this ddsctl does not know version %d of the format", name, from)
	}
	migrated := string(data)
	for _, step := range steps[from:] {
		migrated = step(migrated)
	}
	return []byte(migrated), from, nil
}

func versionOf(data []byte) (int, error) {
	var head struct {
		Version int `yaml:"version"`
	}
	if err := yaml.Unmarshal(data, &head); err != nil {
		return 0, fmt.Errorf("read the version: %s", firstLine(err))
	}
	return head.Version, nil
}

func firstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}

// withVersion inserts the version before the first key.
func withVersion(text string) string {
	lines := strings.SplitAfter(text, "\n")
	for i, line := range lines {
		if word := strings.TrimSpace(line); word != "" && word[0] != '#' && word[0] != '%' && word != "---" {
			return strings.Join(lines[:i], "") + "version: 1\n" + strings.Join(lines[i:], "")
		}
	}
	return text
}

var versionLine = lazyre.New(`^version:[ \t]*([0-9]+)[ \t]*(#.*)?$`)

// tooNew returns a problem if the file has a version that this package does not support yet. Other problems do not
// matter then.
func tooNew(name string, data []byte) error {
	for i, line := range strings.Split(string(data), "\n") {
		found := versionLine.FindStringSubmatchIndex(strings.TrimSuffix(line, "\r"))
		if found == nil {
			continue
		}
		number := line[found[2]:found[3]]
		if known := fmt.Sprint(Version); len(number) < len(known) || len(number) == len(known) && number <= known {
			return nil
		}
		return diag.Problems{diag.NewSource(name, data).Problem(i+1, found[2]+1, len(number),
			"version is %s, but this ddsctl supports labs up to version %d: update ddsctl", number, Version)}.Err()
	}
	return nil
}
