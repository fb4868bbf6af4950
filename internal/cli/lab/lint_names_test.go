package lab

import (
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func findingsIn(t *testing.T, dir string) diag.Problems {
	found, err := labs.Lint(t.Context(), dir, labs.LintOptions{})
	require.NoError(t, err)
	return append(found, lintIncidents(t.Context(), dir, labs.Options{})...)
}

func TestLintWarnsOfAMisspeltNameInALabThatStillLoads(t *testing.T) {
	for _, c := range []struct{ lab, line, right, wrong string }{
		{"", `failed\{workload=users}`, "users", "user"},
		{"", `^    steps: \[\{inject`, "replica", "replika"},
		{"", `^          steps: .*1s]}]$`, "replica", "replika"},
		{"", `\{wait: 2s}`, "replica", "replika"},
		{"", `second\{node=primary}`, "primary", "primry"},
		{"sharded-redis", `inject: \[kill, redis-1]`, "redis-1", "redis-9"},
		{"sharded-redis", `value: failed\{workload=shop}`, "shop", "shopp"},
	} {
		checkWarning(t, c.lab, c.line, c.right, c.wrong, fmt.Sprintf("%q; did you mean %q?", c.wrong, c.right))
	}

	checkWarning(t, "", `failed\{workload=users}`, "failed{workload=users}", "rate{to=replika}", `mean "replica"?`)
	checkWarning(t, "", `^    steps: \[\{inject`, "[delay", "[kill, replika]}, {inject: [delay", `mean "replica"?`)
	checkWarning(t, "", `errors < 5%`, "errors <", "errors{workload=user} <", `mean "users"?`)
}

// checkWarning changes the first matching line of a lab, or of the tutorial's lab for "".
func checkWarning(t *testing.T, lab, line, old, replacement, want string) {
	dir := filepath.Join(t.TempDir(), "lab")
	if lab == "" {
		_, err := initExample(t.Context(), dir)
		require.NoError(t, err)
	} else {
		require.NoError(t, os.CopyFS(dir, os.DirFS(labFolders(t, "ch*/"+lab)[0])))
	}

	file := filepath.Join(dir, labs.FormatFile)
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	lines := strings.Split(string(text), "\n")
	i := slices.IndexFunc(lines, func(text string) bool {
		return regexp.MustCompile(line).MatchString(text) && strings.Contains(text, old)
	})
	require.GreaterOrEqual(t, i, 0, line)
	lines[i] = strings.Replace(lines[i], old, replacement, 1)
	require.NoError(t, os.WriteFile(file, []byte(strings.Join(lines, "\n")), 0o600))

	found := findingsIn(t, dir)
	require.NotEmpty(t, found, lines[i])
	assert.Contains(t, found[0].Text, want)
	assert.Equal(t, i+1, found[0].Line, lines[i])
	assert.Equal(t, diag.Warning, found[0].Severity)
	_, err = labs.Open(t.Context(), dir, labs.Options{})
	assert.NoError(t, err)
}

func labFolders(t *testing.T, patterns ...string) (folders []string) {
	for _, pattern := range patterns {
		files, err := filepath.Glob("../../../labs/" + pattern + "/lab.yaml")
		require.NoError(t, err)
		require.NotEmpty(t, files, pattern)
		for _, file := range files {
			folders = append(folders, filepath.Dir(file))
		}
	}
	return folders
}

// The test knows nothing of the tags that the linter uses. It misspells the lab's names wherever they occur, so a new
// key either gets such a tag, or an entry in otherKeys.
func TestLintReportsAMisspeltNameInEveryPlaceOfTheCatalogue(t *testing.T) {
	for _, folder := range labFolders(t, "ch*/*", "ch*/*/implement", "briefs/*") {
		t.Run(strings.SplitN(filepath.ToSlash(folder), "labs/", 2)[1], func(t *testing.T) {
			t.Parallel()
			dir := filepath.Join(t.TempDir(), filepath.Base(folder))
			require.NoError(t, os.CopyFS(dir, os.DirFS(folder)))
			require.NoError(t, os.RemoveAll(filepath.Join(dir, "implement")))
			lab, err := labs.Open(t.Context(), dir, labs.Options{Inspect: true})
			require.NoError(t, err)

			if _, text, _ := lab.Incidents(); text != nil {
				lint := func() diag.Problems { return lintIncidents(t.Context(), dir, labs.Options{}) }
				require.Empty(t, lint())
				requireEachReported(t, lab, filepath.Join(dir, "incidents.yaml"), lint)
				require.NoError(t, os.Remove(filepath.Join(dir, "incidents.yaml")))
			}
			requireEachReported(t, lab, filepath.Join(dir, labs.FormatFile),
				func() diag.Problems { return findingsIn(t, dir) })
		})
	}
}

func TestLintReportsAMisspeltNameInAPrice(t *testing.T) {
	for _, measured := range []string{
		`value: "p99{workload=users}"`,
		`command: {node: primary, run: [count]}`,
	} {
		dir := filepath.Join(t.TempDir(), "lab")
		_, err := initExample(t.Context(), dir)
		require.NoError(t, err)
		file := filepath.Join(dir, labs.FormatFile)
		text, err := os.ReadFile(file)
		require.NoError(t, err)

		var tree map[string]any
		require.NoError(t, yaml.Unmarshal(text, &tree))
		e := tree["experiments"].([]any)[0].(map[string]any)
		e["designs"].([]any)[1].(map[string]any)["costs"] = "more"
		e["price"] = new(any)
		require.NoError(t, yaml.Unmarshal([]byte(`{figure: a, worth: if the primary is idle, `+measured+`, steps: [
  {inject: [pause, replica]}, {traffic: {workload: users, rate: 5}}, {until: "errors{workload=users} < 1%"},
  {run: {node: primary, run: [sync]}}]}`), e["price"]))
		text, err = yaml.Marshal(tree)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(file, text, 0o600))

		require.Empty(t, findingsIn(t, dir))
		lab, err := labs.Open(t.Context(), dir, labs.Options{})
		require.NoError(t, err)
		requireEachReported(t, lab, file, func() diag.Problems { return findingsIn(t, dir) })
	}
}

// requireEachReported misspells all names in a file. An error hides later findings, so it corrects the names that were
// reported, and lints again.
func requireEachReported(t *testing.T, lab *labs.Lab, file string, lint func() diag.Problems) {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	var tree any
	require.NoError(t, yaml.Unmarshal(text, &tree))

	p := planter{names: lab.Project.ServiceNames(), reported: map[string]bool{}}
	for _, w := range lab.Workloads() {
		p.names = append(p.names, w.WithDefaults().Name)
	}

	for {
		p.count, p.planted = 0, map[string]string{}
		text, err := yaml.MarshalWithOptions(p.plant("", tree), yaml.UseLiteralStyleIfMultiline(true))
		require.NoError(t, err)
		require.NotZero(t, p.count)
		if len(p.planted) == 0 {
			return
		}
		require.NoError(t, os.WriteFile(file, text, 0o600))

		found, before := lint(), len(p.reported)
		for _, f := range found {
			for _, prefix := range misspelling.FindAllString(f.Text, 1) {
				assert.NotZero(t, f.Line, f.Text)
				p.reported[prefix] = true
			}
		}
		require.Greater(t, len(p.reported), before, "not reported: %v\n%v",
			slices.Sorted(maps.Values(p.planted)), found)
	}
}

var (
	word        = regexp.MustCompile(`[\w*]+(-[\w*]+)*`)
	misspelling = regexp.MustCompile(`q\d+q`)
	// otherWord matches the text ahead of a word that only looks like a name: a metric, a path or a flag.
	otherWord = regexp.MustCompile(`(stat:[\w:]*|[^/]/|\{|\.|--)$`)
	// labelValue matches the text ahead of a label's value. A component's own labels can have any values.
	labelValue = regexp.MustCompile(`(\w+)!?=[^,}]*$`)
	nameLabels = []string{"workload", "node", "service", "from", "to", "from_service", "to_service"}
	// otherKeys matches the paths of keys that take no names: texts, programs, files, and names of other things.
	otherKeys = regexp.MustCompile(`\.(` + strings.Join([]string{
		`title|summary|pattern|section|terms|cluster|text|label|about|why|figure|note|question|quantity|baseline`,
		`conclusion|event|hints|choices|cause|alert|alike|teaches|mark|row|part|unit|tones|exclusive|example|advice`,
		`conclusion_if|problem`,
		`try|run\[\]|match|prints|typed|ready|stats|setup|mix|inputs|keys|operation|outcomes|flags|defaults`,
		`compose|files|file|path|edits|settings|scheme|parameters|worth|otherwise|condition|price_in_words|figures`,
		`id|kind|role|machine|variant|view|show|code|exercise|fixes|experiment|before$|answered_by|stage|model|key`,
		`(workloads|views|experiments)\[\]\.name|workloads\[\]\.steps|exercises\[\]\.needs`,
	}, "|") + `)(\W|$)`)
)

// planter misspells names. Each gets a prefix of its own, by which a finding is recognized.
type planter struct {
	names    []string
	count    int
	planted  map[string]string // the path, by prefix
	reported map[string]bool   // these are left as they are
}

func (p *planter) plant(at string, tree any) any {
	switch tree := tree.(type) {
	case map[string]any:
		changed := map[string]any{}
		for _, key := range slices.Sorted(maps.Keys(tree)) {
			value := p.plant(at+"."+key, tree[key])
			if strings.HasSuffix(at, ".services") {
				key = p.misspell(at, key)
			}
			changed[key] = value
		}
		if len(p.reported) > 0 { // once its node is right again, it contradicts a misspelt implement.services
			delete(changed, "writes")
		}
		return changed
	case []any:
		changed := slices.Clone(tree)
		for i, item := range tree {
			if i == 0 || tree[i-1] != "--name" { // a DNS fault can be about any host
				changed[i] = p.plant(at+"[]", item)
			}
		}
		return changed
	case string:
		if !otherKeys.MatchString(at) {
			return p.misspell(at, tree)
		}
	}
	return tree
}

func (p *planter) misspell(at, text string) string {
	for _, found := range slices.Backward(word.FindAllStringIndex(text, -1)) {
		before, name, after := text[:found[0]], text[found[0]:found[1]], text[found[1]:]
		if !p.isName(name) || otherWord.MatchString(before) || strings.HasPrefix(after, "://") {
			continue
		}
		if label := labelValue.FindStringSubmatch(before); label != nil && !slices.Contains(nameLabels, label[1]) {
			continue
		}

		p.count++
		if prefix := fmt.Sprintf("q%dq", p.count); !p.reported[prefix] {
			p.planted[prefix] = at + ": " + name
			text = before + prefix + name + after
		}
	}
	return text
}

var replicaNumber = regexp.MustCompile(`-\d+$`)

// isName reports whether a word is a service, a node, a workload, or a pattern for one.
func (p *planter) isName(word string) bool {
	return word != "*" && slices.ContainsFunc(p.names, func(name string) bool {
		matches, _ := path.Match(word, name)
		return matches || name == replicaNumber.ReplaceAllString(word, "")
	})
}
