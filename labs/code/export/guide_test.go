package export_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/ddsctl/ddsctl/labs/code/export"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// handsOnSections is the number of sections "Hands On" in the book's first edition.
const handsOnSections = 24

var excerpt = regexp.MustCompile("(?s)\n\\*\\*In Kubernetes,\\*\\* .*?\n```yaml\n(.*?)```\n")

func TestEachHandsOnLabWithoutManifestsShowsAPartOfItsKubernetesExport(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	handsOn := 0
	for _, e := range entries {
		lab, err := labs.Open(t.Context(), e.Slug, labs.Options{})
		require.NoError(t, err)
		_, book, _ := strings.Cut(lab.Guide(), "\n## In the book\n")
		if !strings.Contains(book, `"Hands On: `) {
			continue
		}
		handsOn++
		shown := excerpt.FindStringSubmatch(book)
		if len(lab.Manifests()) > 0 {
			require.Nil(t, shown, "%s has manifests of its own, which replace the excerpt", e.Slug)
			continue
		}
		require.NotNil(t, shown, "%s shows nothing of its export", e.Slug)
		require.Contains(t, book, "`ddsctl image load "+e.Slug+"`")
		require.Contains(t, book, "`ddsctl lab export "+e.Slug+" --format kubernetes`")
		require.Contains(t, book, "`kubectl apply ")
		require.NotContains(t, book, "\n$ ", "%s: a lesson has no cluster to run this in", e.Slug)

		text, err := textOf(lab, export.Kubernetes)
		require.NoError(t, err)
		exported := objects(t, string(text))
		for _, part := range objects(t, shown[1]) {
			require.Contains(t, part, "kind", e.Slug)
			found := slices.ContainsFunc(exported, func(whole any) bool { return isPartOf(part, whole) })
			require.True(t, found, "%s: the export has no object with %v", e.Slug, part)
		}
	}
	require.Equal(t, handsOnSections, handsOn)
}

func TestAnExcerptMayOnlyLeaveThingsOut(t *testing.T) {
	whole := objects(t, `{kind: Job, spec: {count: 3, args: [a, b, c], file: "one\n  two\nthree\n"}}`)[0]
	for part, want := range map[string]bool{
		`{kind: Job, spec: {args: [a, c], file: "two\nthree\n"}}`: true,

		`{kind: Jo}`:                     false,
		`{count: 3}`:                     false,
		`{spec: {count: 2}}`:             false,
		`{spec: {absent: null}}`:         false,
		`{spec: {args: [c, a]}}`:         false,
		`{spec: {args: [a, a]}}`:         false,
		`{spec: {file: "three\ntwo\n"}}`: false,
		`{spec: {file: "tw\n"}}`:         false,
	} {
		require.Equal(t, want, isPartOf(objects(t, part)[0], whole), part)
	}
}

// objects parses the documents of a YAML text.
func objects(t *testing.T, text string) []any {
	t.Helper()
	var all []any
	for document := range strings.SplitSeq(text, "\n---\n") {
		var object any
		require.NoError(t, yaml.Unmarshal([]byte(document+"\n"), &object), document)
		all = append(all, object)
	}
	return all
}

// isPartOf reports whether whole becomes part if keys, items of lists and lines of files are left out.
func isPartOf(part, whole any) bool {
	switch part := part.(type) {
	case map[string]any:
		keys, _ := whole.(map[string]any)
		for key, value := range part {
			if other, ok := keys[key]; !ok || !isPartOf(value, other) {
				return false
			}
		}
		return true
	case []any:
		rest, _ := whole.([]any)
		for _, item := range part {
			i := slices.IndexFunc(rest, func(other any) bool { return isPartOf(item, other) })
			if i < 0 {
				return false
			}
			rest = rest[i+1:]
		}
		return true
	case string:
		if file, ok := whole.(string); ok && strings.HasSuffix(part, "\n") {
			return isPartOf(trimmedLines(part), trimmedLines(file))
		}
	}
	return part == whole
}

func trimmedLines(text string) (lines []any) {
	for line := range strings.Lines(text) {
		lines = append(lines, strings.TrimSpace(line))
	}
	return lines
}
