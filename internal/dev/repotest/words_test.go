package repotest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode"

	"github.com/charmbracelet/x/ansi"
	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// retiredWord is a name that learners must not read, because it is internal or gives a word a second meaning.
type retiredWord struct {
	pattern *regexp.Regexp
	example string // a sentence that breaks the rule
	instead string
}

func retire(words, example, instead string) retiredWord {
	return retiredWord{regexp.MustCompile(`(?i)\b(` + words + `)\b`), example, instead}
}

var retiredWords = []retiredWord{
	retire(`try[ -]lists?`, "Open the try list.", "the list of things to try"),
	retire(`result cards?`, "A result card ends the step.", "the result"),
	retire(`(step's|lesson's|its|main|key) moment|moment (of|that) (the|this|a) step|moment (did|does) not come`,
		"The moment that this step is about did not come.", "what the step shows"),
	retire(`cases?`, "The case has ended.", "incident"),
	retire(`at stake`, "at stake: hit rate", "higher is better"),
	retire(`(whole|earlier) experiment|repeats? the experiment`, "The whole experiment", "scenario, or attempt"),
	retire(`(write|implement) (a|this|the) pattern|pattern yourself`, "Write a pattern yourself", "program"),
	retire(`the map`, "Open the map, and continue.", "the course map, or the patterns page"),
	retire(`(a|the|of) replay`, "A replay has no logs.", "recording"),
	retire(`\w: price \d+|(parts?|replica|image) (with|has) (\w+ )?prices?`, "Each replica has its price.", "cost"),
	retire(`marked (line|request)|mark a (line|node|link|request)`, "Copy the marked line.", "selected"),
}

// ordinaryEnglish matches the idioms and standard terms that contain a retired word.
var ordinaryEnglish = regexp.MustCompile(`(?i)\b(in (\w+ ){0,2}cases?|(lower|upper|test|special|worst|edge)[ -]cases?` +
	`|the case in which|the map (phase|steps?|output))\b`)

// typed matches what keeps its name because users type it: code, flags, the targets of links, and IDs such as case-3.
var typed = regexp.MustCompile("(?s)```.*?```|`[^`\n]+`|--[\\w-]+|\\]\\([^)]+\\)|case-\\w+")

// retiredIn returns a complaint for each retired word in a text.
func retiredIn(text string) (complaints []string) {
	isGap := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsSymbol(r) } // such as the lines of a frame
	text = strings.Join(strings.FieldsFunc(typed.ReplaceAllString(text, "_"), isGap), " ")
	text = ordinaryEnglish.ReplaceAllString(text, "_")

	for _, word := range retiredWords {
		for _, at := range word.pattern.FindAllStringIndex(text, -1) {
			around := text[max(at[0]-30, 0):min(at[1]+30, len(text))]
			complaints = append(complaints, strconv.Quote(around)+": write "+word.instead)
		}
	}
	return complaints
}

func TestLearnersReadNoRetiredWord(t *testing.T) {
	t.Chdir(root)
	texts := map[string]string{}
	for _, page := range slices.Concat(learnersPages(t), guides(t), glob(t, "labs/ch*/*/implement/*.md")) {
		texts[page] = read(t, page)
	}
	for _, file := range glob(t, "labs/ch*/*/lab.yaml", "labs/ch*/*/answers.yaml", "labs/ch*/*/incidents.yaml",
		"labs/ch*/*/implement/lab.yaml", "labs/briefs/*/lab.yaml") {
		texts[file] = labTexts(t, file)
	}
	for _, file := range glob(t, "testdata/screens/*.ansi", "tui/testdata/golden/*.txt") {
		texts[file] = ansi.Strip(read(t, file))
	}
	for _, file := range glob(t, "testdata/recordings/*.txt") {
		texts[file] = transcriptsOwnLine.ReplaceAllString(read(t, file), "")
	}
	for _, s := range sources(t) {
		if !s.test() && speaksToLearners.MatchString(s.file) {
			texts[s.file] = messages(t, s.file)
		}
	}
	texts["the help"] = strings.ReplaceAll(read(t, "docs/commands.md"), "```", "")

	for name, text := range texts {
		for _, complaint := range retiredIn(text) {
			t.Errorf("%s: %s", name, complaint)
		}
	}
}

func TestEachRetiredWordIsFoundAndOrdinaryEnglishIsNot(t *testing.T) {
	for _, word := range retiredWords {
		assert.NotEmpty(t, retiredIn(word.example), word.example)
	}
	assert.NotEmpty(t, retiredIn("the try\nlist"), "a line break hides nothing")

	assert.Empty(t, retiredIn("In that case, wait a moment. Assign `incident-topz/case-1` from the course map."))
}

func TestAPageThatNamesAVariantShowsHowToStartOne(t *testing.T) {
	t.Chdir(root)
	for _, page := range slices.Concat(learnersPages(t), guides(t)) {
		if text := read(t, page); strings.Contains(strings.ToLower(text), "variant") {
			assert.True(t, strings.Contains(text, "--variant"), "%s: write design, or show --variant", page)
		}
	}
}

func TestEachGuideTellsItsScenarioFromItsExperiments(t *testing.T) {
	t.Chdir(root)
	for _, guide := range glob(t, "labs/ch*/*/guide.md") {
		command := "`ddsctl experiment " + filepath.Base(filepath.Dir(guide)) + "`"
		assert.True(t, strings.Contains(read(t, guide), command), "%s does not mention %s", guide, command)
	}
}

func TestTheThreeTestingCommandsPointToTheirComparison(t *testing.T) {
	t.Chdir(root)
	const place = "glossary.md#experiment-scenario-or-explore"
	require.Contains(t, read(t, "docs/glossary.md"), "\n## Experiment, scenario or explore?\n")

	pages := map[string]string{"experiment": "compare", "scenario": "scenarios", "explore": "explore"}
	for command, page := range pages {
		_, help, _ := strings.Cut(read(t, "docs/commands.md"), "\n## ddsctl "+command+"\n")
		help, _, _ = strings.Cut(help, "\nUsage:")
		assert.Contains(t, help, "docs/"+place)
		assert.Contains(t, read(t, "docs/"+page+".md"), "]("+place+")")
	}
}

func TestTheGlossaryDefinesEachTermOnceAndBeginsWithTheFirstLab(t *testing.T) {
	t.Chdir(root)
	var terms []string
	for _, row := range regexp.MustCompile(`(?m)^\| ([^|]+) \| [^|]+ \|$`).
		FindAllStringSubmatch(read(t, "docs/glossary.md"), -1) {
		if term := row[1]; term != "term" && term != "---" {
			assert.NotContains(t, terms, term)
			terms = append(terms, term)
		}
	}

	assert.Subset(t, terms, []string{"pattern", "gain", "price", "cost", "program", "variant", "course map"})
	assert.Equal(t, []string{"lab", "node", "client"}, terms[:3])
}

// transcriptsOwnLine matches the lines in which a transcript describes its frames to maintainers.
var transcriptsOwnLine = regexp.MustCompile(`(?m)^(#|moment of ).*$`)

// speaksToLearners matches the code of the dashboard and of the commands for learners.
var speaksToLearners = regexp.MustCompile(`^(tui|internal/(cli|learn)/` +
	`(learn|course|lessons|study|exercise|implement|design|incident|dash))/`)

func glob(t *testing.T, patterns ...string) (files []string) {
	t.Helper()
	for _, pattern := range patterns {
		found, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.NotEmpty(t, found, pattern)
		files = append(files, found...)
	}
	return files
}

func guides(t *testing.T) []string { return glob(t, "labs/ch*/*/guide.md", "labs/briefs/*/guide.md") }

// learnersPages returns the README, and the pages that the manual lists for learners.
func learnersPages(t *testing.T) []string {
	_, section, _ := strings.Cut(read(t, "docs/README.md"), "\n## For learners\n")
	section, _, _ = strings.Cut(section, "\n## ")

	pages := []string{"README.md"}
	for _, link := range regexp.MustCompile(`\]\(([\w-]+\.md)`).FindAllStringSubmatch(section, -1) {
		pages = append(pages, path.Join("docs", link[1]))
	}
	require.Contains(t, pages, "docs/glossary.md")
	return pages
}

// labTexts returns the texts of a lab's YAML file, without its keys, comments and commands.
func labTexts(t *testing.T, file string) string {
	var tree any
	require.NoError(t, yaml.Unmarshal([]byte(read(t, file)), &tree), file)

	var texts []string
	var collect func(node any)
	collect = func(node any) {
		switch node := node.(type) {
		case string:
			texts = append(texts, node)
		case []any:
			for _, item := range node {
				collect(item)
			}
		case map[string]any:
			for key, value := range node {
				if key != "run" && key != "edits" {
					collect(value)
				}
			}
		}
	}
	collect(tree)
	return strings.Join(texts, " ; ")
}

// messages returns the string literals of a Go file that have several words.
func messages(t *testing.T, file string) string {
	parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution)
	require.NoError(t, err)

	var texts []string
	for node := range ast.Preorder(parsed) {
		literal, ok := node.(*ast.BasicLit)
		if !ok || literal.Kind != token.STRING {
			continue
		}

		text, err := strconv.Unquote(literal.Value)
		require.NoError(t, err)
		if strings.Contains(text, " ") && !structTag.MatchString(text) {
			texts = append(texts, text)
		}
	}
	return strings.Join(texts, " ; ")
}

var structTag = regexp.MustCompile(`^(json|yaml):"`)
