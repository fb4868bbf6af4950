package strict_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

type tree struct {
	Name  string            `yaml:"name"`
	Port  int               `yaml:"port"`
	Items []tree            `yaml:"items"`
	Named map[string]string `yaml:"named"`
}

func decode(text string) (tree, error) {
	var into tree
	_, err := strict.Decode("f.yaml", []byte(text), &into, "a tree")
	return into, err
}

// lines repeats a format, which gets its number and the one before.
func lines(n int, format string) string {
	var b strings.Builder
	for i := 1; i <= n; i++ {
		b.WriteString(strings.NewReplacer("THIS", fmt.Sprint(i), "LAST", fmt.Sprint(i-1), "INDENT", strings.Repeat(" ", i%200)).Replace(format) + "\n")
	}
	return b.String()
}

func TestAFilePastALimitIsRefused(t *testing.T) {
	const deep, entries = "is nested more than 100 levels deep", "has more than 100000 entries after aliases are expanded"
	r := strings.Repeat
	for name, c := range map[string]struct{ text, want string }{
		"brackets":        {"name: a\nitems: " + r("[", 100_000) + r("]", 100_000), "f.yaml:2:107: " + deep},
		"braces":          {r("{a: ", 5000) + "1" + r("}", 5000), deep},
		"dashes":          {r("- ", 100_000), deep},
		"explicit keys":   {r("? ", 100_000), deep},
		"indentation":     {lines(150, "INDENTa:"), "f.yaml:101:102: " + deep},
		"tags":            {r("- !!seq\n", 50_000), deep},
		"empty items":     {r("-\na:\n", 50_000), deep},
		"lone anchors":    {r("a:\n &a\n", 50_000), deep},
		"own anchor":      {"items: &a [*a]", "f.yaml:1:12: " + deep},
		"own merge":       {"named: &a {<<: *a}", deep},
		"deep by aliases": {"a0: &a0 1\n" + lines(150, "aTHIS: &aTHIS [*aLAST]"), deep},
		"entries":         {r("- 1\n", 100_001), "f.yaml:100001:1: " + entries},
		"aliases":         {"a0: &a0 1\n" + lines(30, "aTHIS: &aTHIS [*aLAST, *aLAST]"), entries + ": use fewer"},
		"anchors twice":   {lines(30, "bTHIS: &aTHIS 1") + lines(30, "aTHIS: &aTHIS [*aLAST, *aLAST]"), entries},
		"merge keys": {"items:\n- &a0 {name: a}\n" + lines(7, "- &aTHIS {<<: [*aLAST"+r(", *aLAST", 8)+"]}"),
			entries + ", because each merge key (<<) repeats"},
		"text":      {"name: &a " + r("x", 100_000) + "\nitems: [" + r("*a,", 400) + "]", "has more than 32 MiB of text"},
		"keys":      {lines(10_001, "kTHIS: 1"), "f.yaml:10001:1: has more than 10000 keys in one mapping"},
		"flow keys": {"{" + lines(10_002, "kTHIS,") + "}", "has more than 10000 keys in one mapping"},
		"long key":  {r("k", 2000) + ": [1, 2]", "longer than 1024 bytes"},
		"documents": {r("---\na\n", 1001), "has more than 1000 YAML documents"},
		"symbols":   {r("[],", 200_000), "has more than 300000 of YAML's symbols"},
		"size":      {r(" ", 1<<20+1), "f.yaml: is larger than 1 MiB"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := decode(c.text)
			require.ErrorContains(t, err, c.want)
			require.Equal(t, err, strict.Check("f.yaml", []byte(c.text), userfile.Text))
		})
	}
}

func TestLargeFilesWithinTheLimitsAreRead(t *testing.T) {
	got, err := decode("items:\n- &a {name: '[[[', port: 1}\n" + lines(2000, "- <<: *a\n  named:\n    k: |\n      {[ - a:\n  items:\n  - {name: nTHIS}"))
	require.NoError(t, err)
	require.Len(t, got.Items, 2001)
	require.Equal(t, tree{"[[[", 1, []tree{{Name: "n2000"}}, map[string]string{"k": "{[ - a:\n"}}, got.Items[2000])

	_, err = decode(strings.Repeat("{items: [", 49) + "{name: a}" + strings.Repeat("]}", 49))
	require.NoError(t, err)

	trace := "a: &a 1\nb: *a\nat:\n" + strings.Repeat("  - 100.25s\n", 110_000)
	require.NoError(t, strict.Check("f.yaml", []byte(trace), userfile.Workload))
}

func TestUnusualSpacesAreNamed(t *testing.T) {
	for text, want := range map[string]string{
		"port:\u00a01\nname: a\n":                      "a no-break space (U+00A0) in column 6: replace it with a normal space",
		"name: a\nport:\u00a01\n":                      "a no-break space (U+00A0) in column 6",
		"name: a\nnamed:\n\u00a0\u00a0k: v\n":          "a no-break space (U+00A0) in column 1",
		"items:\n  -\u202fname: a\n    port: 1\n":      "a narrow no-break space (U+202F) in column 4",
		"port: 80\u00a0\n":                             "a no-break space (U+00A0) in column 9",
		"na\u200bme: a\n":                              "a zero-width space (U+200B) in column 3: delete it",
		"name: a\n\ufeffport: 1\n":                     "an invisible character (U+FEFF) in column 1: delete it",
		"items: [{name: a,\u2003port: 1}]\n":           "an unusual space (U+2003) in column 18",
		"name: a\n\u3000\nport: 1\nnamed: {a: b}\n":    "an ideographic space (U+3000) in column 1",
		"name: a\r\nport:\u00a01\r\nnamed: {a: b}\r\n": "a no-break space (U+00A0) in column 6",
	} {
		_, err := decode(text)
		require.ErrorContains(t, err, want, "%q", text)
	}
	const prose = "name: Pourquoi\u00a0? 10\u202f000 # a\u00a0b\n"
	got, err := decode(prose)
	require.NoError(t, err)
	require.Equal(t, "Pourquoi\u00a0? 10\u202f000", got.Name)
	_, err = decode(prose + "port: x\n")
	require.Error(t, err)
	require.NotContains(t, err.Error(), "U+")
}

// depth finds the longest path that the parser has stored in a node, which is what its memory grows with.
type depth struct{ longest *int }

func (d depth) Visit(node ast.Node) ast.Visitor {
	if node != nil {
		path := node.GetPath()
		*d.longest = max(*d.longest, strings.Count(path, "[0]"), strings.Count(path, ".a"))
	}
	return d
}

// FuzzDecode repeats a piece of YAML. Decoding must end without a panic, and what Check accepts must not be deep.
func FuzzDecode(f *testing.F) {
	for _, piece := range []string{"[", "{a: ", "- ", "a: &a\n", "- &a\n", "- !a\n", "a: !a\n", "? a\n: ", "- &a [*a]\n", "<<: *a\n", "[a: ", "a:\u00a0"} {
		f.Add("", piece, "")
		f.Add("items: ", piece, "]")
	}
	f.Fuzz(func(t *testing.T, start, piece, end string) {
		if len(start)+len(piece)+len(end) > 200 {
			return
		}
		_, _ = decode(start + piece + end)
		text := start + strings.Repeat(piece, 400) + "a" + strings.Repeat(end, 400)
		_, err := decode(text)
		if strict.Check("f.yaml", []byte(text), userfile.Text) != nil {
			require.Error(t, err)
			return
		}
		if err != nil && strings.Contains(err.Error(), "is not valid YAML") || strings.ContainsAny(text, `.0\`) {
			return // there is no tree, or keys can look like a path
		}
		longest := 0
		if file, err := parser.ParseBytes([]byte(text), 0); err == nil {
			for _, doc := range file.Docs {
				ast.Walk(depth{&longest}, doc.Body)
			}
		}
		require.LessOrEqual(t, longest, 300)
	})
}
