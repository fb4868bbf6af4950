package main

import (
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const root = "../../.."

var projectSuites = sync.OnceValues(func() ([]*suite, error) { return loadSuites(os.DirFS(root)) })

// planFor returns the plan for some changed files of this repository.
func planFor(t *testing.T, limit int, files ...string) *plan {
	t.Helper()
	suites, err := projectSuites()
	require.NoError(t, err)
	return newPlan(suites, changeSet{files: files}, minutes(limit))
}

func namesOf(candidates []candidate) (names []string) {
	for _, c := range candidates {
		names = append(names, c.String())
	}
	return names
}

// withoutImporters removes the suites that only import the changed code. imports_test.go is about those.
func withoutImporters(p *plan) *plan {
	imports := func(c candidate) bool { return strings.HasPrefix(c.reason, "code that it imports") }
	return &plan{chosen: slices.DeleteFunc(p.chosen, imports), leftOut: slices.DeleteFunc(p.leftOut, imports)}
}

func TestAChangeChoosesExactlyWhatItCanBreak(t *testing.T) {
	const (
		locks = "labs/ch09-ownership-election/etcd-locks/"
		fixed = "lab sharded-redis, lab deadlines, lab etcd-cluster"
	)
	for _, c := range []struct{ file, want string }{
		{"labs/ch06-sharded/hot-shard/haproxy.cfg", "lab hot-shard"},
		{"labs/ch06-sharded/hot-shard/a-deleted-file", "lab hot-shard"},
		{"labs/ch06-sharded/hot-shard/incidents.yaml", "incidents of hot-shard"},
		{"scenarios/library/topz.yaml", "lab topz"},
		{"scenarios/library/shard-loss.yaml", "lab sharded-redis"},
		{acceptance + "/testdata/labs/topz.txtar", "lab topz"},
		{locks + "compose.yaml", "lab etcd-locks"},
		{locks + "implement/rules.py", "python pattern etcd-locks"},
		{locks + "implement/solution/main.go", "go pattern etcd-locks"},
		{acceptance + "/testdata/implement/programs/etcd-locks/main.js", "javascript pattern etcd-locks"},
		{"labs/briefs/shop/checks.py", "brief shop"},

		{"images/jaeger/files/traces.go", "lab tracing, image jaeger"},
		{"images/jaeger/try.yaml", "image jaeger"},
		{"images/node/mysqlhealth/any.go", "lab mysql-health"},
		{rolesFolder + "/mysqlhealth.go", "lab mysql-health"},
		{"images/node/pager/any.go", "lab alerting"},

		{"runtime/ready/wait.go", fixed},
		{rolesFolder + "/client.go", fixed},
		{"scenarios/traffic/protocol/redis.go", fixed + ", slow tests live"},
		{"images/node/fill/any.go", fixed + ", slow tests faults"},

		{"docs/faults.md", "page faults"},
		{"docs/authors/write-a-lab.md", "page write-a-lab"},
		{"internal/class/board/any.go", "slow tests class, page write-a-lab"},
		{"internal/class/handout/any.go", "slow tests class, page write-a-lab"},
		{"README.md", "page README"},
		{"tui/model.go", "slow tests dashboard"},
		{"scenarios/record/any_windows.go", "vet for macOS and Windows, Wine, quick"},

		{"CHANGELOG.md", ""},
		{"images/jaeger/README.md", ""},
		{"images/node/pager/pager_test.go", ""},
		{"runtime/ready/wait_test.go", ""},
		{"runtime/ready/testdata/any.json", ""},
		{"lib/ostest/any.go", ""},
		{"testdata/recordings/topz/any", ""},
		{"labs/ch06-sharded/hot-shard-notes.txt", ""},
	} {
		p := withoutImporters(planFor(t, defaultLimit, c.file))
		got := strings.Split(strings.Join(namesOf(p.chosen), ", "), ", ")
		assert.ElementsMatch(t, strings.Split(c.want, ", "), got, c.file)
		assert.Empty(t, p.leftOut, c.file)
	}
	// These take about the whole limit, so the measured times of the labs decide whether the last one is left out.
	p := withoutImporters(planFor(t, defaultLimit, "runtime/wire/nft/kernel.go"))
	assert.Subset(t, namesOf(p.chosen), strings.Split(fixed+", slow tests wire", ", "))
	assert.ElementsMatch(t, strings.Split(fixed+", slow tests wire, vet for macOS and Windows", ", "),
		append(namesOf(p.chosen), namesOf(p.leftOut)...))
}

func TestASharedRoleOrImageAffectsItsUsersAndNoOthers(t *testing.T) {
	for _, c := range []struct{ file, user, other string }{
		{"images/twemproxy/Dockerfile", "lab sharded-redis", "lab topz"},
		{"images/python/files/tester.py", "python pattern retry-storm", "lab sharded-redis"},
		{"images/go/Dockerfile", "go pattern faas-2fa", "python pattern faas-2fa"},
		{"labs/briefs/library/parts.py", "brief job", "lab topz"},
		{"images/node/etcd/any.go", "brief job", "brief shop"},
		{"images/node/vault/any.go", "python pattern etcd-locks", "lab topz"},
		{"images/node/functions/process/any.go", "lab faas-2fa", "lab topz"}, // only its image names the role
		{"images/node/serving/any.go", "lab topz", "lab sharded-redis"},      // roles import it
	} {
		affected := namesOf(planFor(t, 10000, c.file).chosen)
		assert.Contains(t, affected, c.user, c.file)
		assert.NotContains(t, affected, c.other, c.file)
	}
}

func TestARareRoleIsPlayedAlthoughACommonOneCouldFillThePlan(t *testing.T) {
	p := planFor(t, defaultLimit, "images/node/fetch/any.go", "images/node/pager/any.go", "docs/faults.md")
	assert.Subset(t, namesOf(p.chosen), []string{"lab alerting", "page faults"})
	assert.NotEmpty(t, p.leftOut)
}

func TestAChangeOfEverythingKeepsTheLimitAndListsTheRest(t *testing.T) {
	suites, err := projectSuites()
	require.NoError(t, err)
	everything := (&source{fsys: os.DirFS(root)}).below(".")
	p := planFor(t, defaultLimit, everything...)

	var total float64
	for _, s := range p.steps() {
		total += s.duration.Minutes()
	}
	assert.LessOrEqual(t, total, float64(defaultLimit))
	assert.Subset(t, namesOf(p.chosen), []string{"lab sharded-redis", "lab deadlines", "lab etcd-cluster"})
	assert.Len(t, slices.Concat(p.chosen, p.leftOut), len(suites), "some change triggers each suite")

	var out strings.Builder
	p.print(&out)
	_, rest, _ := strings.Cut(out.String(), "do not fit")
	assert.Regexp(t, `make labs-test LABS=\S*retry-storm`, rest)
	assert.NotContains(t, script(p.steps()), "retry-storm")
	assert.Regexp(t, `(?m)^\d+ make labs-test LABS=\S*retry-storm`, script(p.leftOutSteps()))
}

func TestEachLabPatternAndBriefFitsIntoAPlanAlone(t *testing.T) {
	suites, err := projectSuites()
	require.NoError(t, err)
	for _, s := range suites {
		if s.kind != slowKind {
			assert.True(t, new(plan).choose(candidate{suite: s}, minutes(defaultLimit)), s.String())
		}
	}
}

func TestEveryFileOfARoleChoosesALab(t *testing.T) {
	for _, file := range (&source{fsys: os.DirFS(root)}).below(nodeFolder) {
		if isCode(file) {
			chosen := planFor(t, defaultLimit, file).chosen
			assert.True(t, len(chosen) > 0 && chosen[0].kind == labKind, "%s: %v", file, namesOf(chosen))
		}
	}
}

func TestThePlanShowsReasonsAndBuildsImagesFirst(t *testing.T) {
	p := planFor(t, defaultLimit, "images/jaeger/files/traces.go")
	var out strings.Builder
	p.print(&out)
	assert.Regexp(t, `lab tracing +the image jaeger: images/jaeger/files/traces.go\n`, out.String())
	assert.Regexp(t, `^\d+ bin/ddsctl image build .*jaeger.*\n\d+ make labs-test LABS=tracing\n`, script(p.steps()))
}

// edited is the repository with other contents in some files.
type edited struct {
	fs.FS
	files fstest.MapFS
}

func (e edited) Open(name string) (fs.File, error) {
	if e.files[name] != nil {
		return e.files.Open(name)
	}
	return e.FS.Open(name)
}

func loadEdited(file, text string) ([]*suite, error) {
	return loadSuites(edited{os.DirFS(root), fstest.MapFS{file: {Data: []byte(text)}}})
}

func TestALabIsPlayedIfTheBaseOfItsImageChanges(t *testing.T) {
	changed := []string{"images/git/Dockerfile"}
	require.NotContains(t, namesOf(planFor(t, 10000, changed...).chosen), "lab tracing")

	suites, err := loadEdited("images/jaeger/Dockerfile", "FROM ddsctl/git\n")
	require.NoError(t, err)
	p := newPlan(suites, changeSet{files: changed}, minutes(10000))
	require.Contains(t, namesOf(p.chosen), "lab tracing")
}

func TestAnOutdatedListOfSlowTestsIsAnError(t *testing.T) {
	for text, want := range map[string]string{
		"[wire] 6\nTestThatWasRenamed\n": "TestThatWasRenamed, which does not exist",
		"[root] always\nTestRenamed\n":   "TestRenamed, which does not exist",
		"[wire] 6\nruntime/moved\n":      "runtime/moved does not exist",
		"TestDocuments\n":                "TestDocuments is in no group",
	} {
		_, err := loadEdited(slowFile, text)
		assert.ErrorContains(t, err, want)
		assert.ErrorContains(t, err, path.Base(slowFile))
	}
}

func TestEarlierCommitsOnlyFillAShortPlan(t *testing.T) {
	suites, err := projectSuites()
	require.NoError(t, err)
	earlier := []string{"scenarios/library/topz.yaml"}
	for last, want := range map[string][]string{
		"CHANGELOG.md":                {"lab topz"},
		"scenarios/library/topz.yaml": {"lab topz"},
		"labs/briefs/shop/checks.py":  {"brief shop"},
	} {
		p := newPlan(suites, changeSet{files: []string{last}, earlier: earlier}, minutes(defaultLimit))
		assert.Equal(t, want, namesOf(p.chosen), last)
	}
}
