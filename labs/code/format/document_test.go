package format_test

import (
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/strict/schematest"
)

// manual returns the text of the pages that describe lab.yaml.
func manual(t *testing.T) string {
	t.Helper()
	var text strings.Builder
	pages := []string{
		"authors/lab-format.md", "authors/writing-exercises.md", "authors/views.md", "authors/experiments.md",
		"authors/writing-lessons.md", "traffic.md", "checks.md",
	}
	for _, page := range pages {
		raw, err := os.ReadFile("../../../docs/" + page)
		require.NoError(t, err)
		text.Write(raw)
	}
	return text.String()
}

// TestTheExamplesOfTheDocumentAreLabs decodes every block of YAML. If a block is only part of a lab, the test adds the
// missing head.
func TestTheExamplesOfTheDocumentAreLabs(t *testing.T) {
	blocks := regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllStringSubmatch(manual(t), -1)
	require.GreaterOrEqual(t, len(blocks), 6)
	for _, block := range blocks {
		example := block[1]
		if !regexp.MustCompile(`(?m)^version:`).MatchString(example) {
			example = "version: 1\ntitle: example\n" + example
		}
		_, err := format.Decode("example", []byte(example))
		require.NoError(t, err, example)
		require.NoError(t, validate(t, example), example)
	}
}

// TestTheDocumentExplainsEveryKey fails if a key is not documented.
func TestTheDocumentExplainsEveryKey(t *testing.T) {
	programs, err := os.ReadFile("../../../docs/authors/writing-patterns.md") // its examples are no whole labs
	require.NoError(t, err)
	briefs, err := os.ReadFile("../../../docs/authors/writing-briefs.md")
	require.NoError(t, err)
	text := manual(t) + string(programs) + string(briefs)
	schematest.Walk(reflect.TypeFor[format.Lab](), func(typ reflect.Type) {
		for field := range typ.Fields() {
			key, _, _ := strings.Cut(field.Tag.Get("yaml"), ",")
			if key == "" || key == "-" || !field.IsExported() {
				continue
			}
			if !regexp.MustCompile("`" + regexp.QuoteMeta(key) + "[`:]|[{ ]" + regexp.QuoteMeta(key) + ": ").MatchString(text) {
				t.Errorf("no page explains the key %s of %s", key, typ.Name())
			}
		}
	})
}
