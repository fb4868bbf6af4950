package patterns

import (
	"flag"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

var update = flag.Bool("update", false, "write docs/patterns.md, its pictures, and their section in each guide")

const (
	docs       = "../../../docs/"
	pageFile   = docs + "patterns.md"
	readmeFile = docs + "../README.md"
)

func TestThePageTheGuidesAndTheirPicturesHaveTheFiguresOfTheRecordings(t *testing.T) {
	p := newPage(inBrowser)
	generated, err := p.render(t.Context(), prose)
	require.NoError(t, err)
	texts := generatedGuides(t, p)
	texts[pageFile], texts[readmeFile] = generated, generatedReadme(t, generated)

	if *update {
		for file, text := range texts {
			require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
		}
		require.NoError(t, os.RemoveAll(docs+picturesFolder))
		require.NoError(t, os.Mkdir(docs+picturesFolder, 0o755))
		for path, svg := range p.pictures {
			require.NoError(t, os.WriteFile(docs+path, []byte(svg), 0o644))
		}
	}

	const advice = "run `make generate`, and check that the changed sentences still hold"
	for file, text := range texts {
		assert.Equal(t, text, read(t, file), "%s: %s", file, advice)
	}
	for path, svg := range p.pictures {
		assert.Equal(t, svg, read(t, docs+path), "%s: %s", path, advice)
	}

	stored, err := filepath.Glob(docs + picturesFolder + "/*.svg")
	require.NoError(t, err)
	assert.Len(t, stored, len(p.pictures), advice)
}

// generatedReadme returns the README with the description that its curve has on the page.
func generatedReadme(t *testing.T, page string) string {
	t.Helper()
	curve := regexp.MustCompile(`!\[.*\]\((docs/)?patterns/curve-goodput\.svg\)`)
	readme := read(t, readmeFile)
	require.Regexp(t, curve, readme)
	require.Regexp(t, curve, page)

	return curve.ReplaceAllLiteralString(readme, strings.Replace(curve.FindString(page), "](", "](docs/", 1))
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	return string(text)
}

func TestTheProseAndTheDiagramsHaveNoFigureOfTheirOwn(t *testing.T) {
	withoutActions := regexp.MustCompile(`(?s)\{\{.*?\}\}`).ReplaceAllString(prose+proseOfCurves, "")
	assert.Empty(t, regexp.MustCompile(`.*\d.*`).FindAllString(withoutActions, -1))

	declared, err := readEvidence(evidenceFile)
	require.NoError(t, err)
	ofGuides, err := readEvidence(guidesFile)
	require.NoError(t, err)
	maps.Copy(declared, ofGuides)
	for name, e := range declared {
		assert.NotRegexp(t, `\([^)]*\d`, e.Without+e.With, name)
		assert.NotRegexp(t, `\d`, e.Subject+e.Price+e.Condition, name)
	}
}

// entries returns the entries of the stored page.
func entries(t *testing.T) []string {
	t.Helper()
	return strings.Split(read(t, pageFile), "\n### ")[1:]
}

func TestEachEntryHasPicturesBothNumbersAFailureAndASource(t *testing.T) {
	const number = `\*\*(all )?\d[^*]*\*\*`
	declared, err := readEvidence(evidenceFile)
	require.NoError(t, err)
	require.Len(t, entries(t), len(declared), "remove the evidence that no entry uses")

	for i, entry := range entries(t) {
		bars, gain := `!\[Gain .+-bars\.svg\)\n`, `.*`+number+`.+`+number+`.*`
		if declared[declared.names()[i]].Gain == byDefinition {
			bars, gain = "", `[^\d\n]+`
		}
		assert.Regexp(t, `\n!\[Without .+\.svg\)\n`+bars+`\n`+
			`- \*\*Conditions:\*\* .+\n`+
			`- \*\*Gain:\*\* `+gain+`\n`+
			`- \*\*Price:\*\* .+\n`+
			`- \*\*How it fails:\*\* .+\n`+
			`- \*\*Further reading:\*\* \[.+\]\(http.+\n`+
			`- \*\*Labs?:\*\* `, entry)
	}
}

func TestEachCountOfFailedRequestsHasItsTotal(t *testing.T) {
	declared, err := readEvidence(evidenceFile)
	require.NoError(t, err)

	p, counts := newPage(inBrowser), 0
	for name, evidence := range declared {
		e, err := p.entry(t.Context(), name, evidence)
		require.NoError(t, err)
		if strings.HasPrefix(e.experiment.Value, "failed") {
			counts++
			assert.Regexp(t, `^(\*\*(all|[\d,]+ of) [\d,]+\*\*){2}$`, e.ControlGain()+e.Gain(), name)
		}
	}
	assert.Positive(t, counts)
}

func TestThePatternsOnOneMachineAreDrawnOnOne(t *testing.T) {
	for _, name := range []string{"sidecar", "ambassador", "adapter"} {
		assert.Contains(t, read(t, docs+picturesFolder+"/"+name+".svg"), ">one machine<", name)
	}

	_, err := newPage(inBrowser).system(t.Context(), labVariant{"config-sidecar", ""}, "{etcd > config-manager} > app")
	assert.ErrorContains(t, err, "on one machine")
}

func TestEachLabHasAPatternAndTheIndexHasEachPattern(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	all := strings.Join(entries(t), "")
	for _, lab := range catalogue {
		assert.True(t, strings.Contains(all, "["+lab.Slug+"]"), "no pattern has %s", lab.Slug)
	}

	index, _, _ := strings.Cut(read(t, pageFile), "\n### ")
	for _, entry := range entries(t) {
		heading, _, _ := strings.Cut(strings.ToLower(entry), "\n")
		anchor := anchorOf(heading)
		assert.True(t, strings.Contains(index, "(#"+anchor+")"), "the index lacks %s", heading)
	}
}

func TestThePageNamesTheStandardDefences(t *testing.T) {
	page := strings.ToLower(read(t, pageFile))
	for _, term := range []string{
		"fencing", "lease", "load shedding", "bulkhead", "backoff", "jitter", "timeout", "consistent hashing", "quorum",
	} {
		assert.True(t, strings.Contains(page, term), term)
	}
}

func TestTheTerminalHasEachPictureAsTextThatFits(t *testing.T) {
	const maxColumns = 72 // what 80 columns leave beside a frame and the indentation
	text, err := Text(t.Context())
	require.NoError(t, err)
	assert.NotContains(t, text, ".svg")

	pictures := regexp.MustCompile("(?s)```\n(.+?)\n```").FindAllStringSubmatch(text, -1)
	assert.Len(t, pictures, len(entries(t))+strings.Count(prose, "{{curve "))
	for _, picture := range pictures {
		for line := range strings.SplitSeq(picture[1], "\n") {
			assert.LessOrEqual(t, utf8.RuneCountInString(line), maxColumns, line)
		}
	}
}

func TestWhatNoRecordingSupportsIsRefused(t *testing.T) {
	const deadShard = `quote "sharded-redis" "dead-shard" "a fixed ring" `
	for action, problem := range map[string]string{
		`quote "sharded-redis" "gone" "a" "b" "better"`: "sharded-redis has no experiment gone",
		deadShard + `"nine shards" "a trade-off"`:       `confirms a design "nine shards"`,
		deadShard + `"eject dead shards" "better"`:      `is now "a trade-off" instead of "better"`,
		`(entry "adapter").Price`:                       "has measured no price: say it in words",
		`(entry "cache").Setting "cache.vcl" "(gone)"`:  "does not have exactly one setting",
		`entry "gone"`: "evidence.yaml has no entry gone",
	} {
		_, err := newPage(inBrowser).render(t.Context(), "{{"+action+"}}")
		assert.ErrorContains(t, err, problem)
	}
}

func TestAPriceCannotBeShownAsAGain(t *testing.T) {
	declared, err := readEvidence(evidenceFile)
	require.NoError(t, err)
	declared["cache"].Gain = inSecondFigure

	_, err = newPage(inBrowser).entry(t.Context(), "cache", declared["cache"])
	assert.ErrorContains(t, err, "shows no gain in its second figure")
}

func TestADiagramHasOnlyThePartsThatItsDesignRuns(t *testing.T) {
	p := newPage(inBrowser)
	system, err := p.system(t.Context(), labVariant{"replicated-shards", ""}, "readers > shard-a > shard-b-2")
	require.NoError(t, err)
	assert.Equal(t, "shard-a ×2", system[1][0].Name)

	_, err = p.system(t.Context(), labVariant{"replicated-shards", "single"}, "readers > shard-b-2")
	assert.ErrorContains(t, err, "has no part shard-b-2")
}
