package course

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/curriculum"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/markdown"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

func smallMap() *courseMap {
	return &courseMap{
		route: shortPath, all: []stop{
			{Slug: "tls", Chapter: 2, SecondEdition: 3, ShortPath: true,
				done: 5, steps: 5, ended: true},
			{Slug: "config", Chapter: 2, SecondEdition: 3},
			{Slug: "storm", SecondEdition: 16, ShortPath: true, done: 2, steps: 9},
			{Slug: "quiz"},
		},
		demands: map[string]curriculum.Demands{"storm": {Skills: []curriculum.Skill{"Python"}, Time: time.Hour}},
		stages:  map[string]tally{"config": {6, 6}, "storm": {1, 6}},
		cases:   map[string]tally{"tls": {1, 2}, "config": {0, 3}},
	}
}

func TestTheMapShowsProgressByLabAndByChapter(t *testing.T) {
	m := smallMap()
	require.Contains(t, m.markdown(""), "| 1 | tls |  |  | done |  | 1/2 |\n"+
		"| 2 | **next: storm** | Python | 60 min | 2/9 | 1/6 |  |\n")
	require.Contains(t, m.markdown(""), "`w2` to write a program, `i1` for an incident")
	m.enter("p")
	require.Contains(t, m.markdown(""), "| 1 | Your class | 0/1 |  |  |  |\n| 2 | Sidecars | 1/2 | done | 1/5 |  |\n"+
		"| 16 | Common failures | 0/1 | 0/1 |  | **next: storm** |\n")
	m.edition = 2
	require.Contains(t, m.markdown(""), "| 3 | Sidecars |")
}

func TestWithoutAnEngineTheMapGoesOnAfterAWatchedRecording(t *testing.T) {
	m := smallMap()
	m.route, m.opened = wholeBook, &chapter{2, "Sidecars"}
	for i, s := range m.all {
		m.all[i].recorded, m.all[i].watched = true, s.Slug == "config" || s.Slug == "storm"
	}
	require.Contains(t, m.markdown(""), "| 2 | **next: config** |  |  | watched |")

	m.opened, m.noEngine = nil, true
	require.Equal(t, "quiz", m.nextLab())
}

func TestEverythingOnTheMapCanBeChosen(t *testing.T) {
	for _, c := range []struct {
		lines  []string
		want   selection
		advice string
	}{
		{lines: []string{""}, want: selection{takeLesson, "storm"}},
		{lines: []string{"1"}, want: selection{takeLesson, "tls"}},
		{lines: []string{"w2"}, want: selection{writeProgram, "storm"}},
		{lines: []string{"i 1"}, want: selection{solveIncident, "tls"}},
		{lines: []string{"p", "2", ""}, want: selection{takeLesson, "config"}},
		{lines: []string{"p", "2", "b", "1", "1"}, want: selection{takeLesson, "quiz"}},
		{lines: []string{"?"}, advice: "keys in the last line"},
		{lines: []string{"w1"}, advice: "tls has no program"},
		{lines: []string{"i2"}, advice: "storm has no incidents"},
		{lines: []string{"3"}, advice: "from 1 to 2"},
		{lines: []string{"w"}, advice: "from 1 to 2"},
		{lines: []string{"p", "7"}, advice: "number of a chapter"},
	} {
		m := smallMap()
		var got selection
		var advice string
		for _, line := range c.lines {
			got, advice = m.enter(line)
		}
		if c.advice == "" {
			require.Equal(t, c.want, got, c.lines)
			continue
		}
		require.Empty(t, got.lab, c.lines)
		require.Contains(t, m.markdown(advice), c.advice, c.lines)
	}
}

func TestEnterOffersTheLabThatIsRunning(t *testing.T) {
	lab := func(name, slug string, phase engine.Phase) workspace.Lab {
		nodes := []engine.Container{{Phase: phase}}
		return workspace.Lab{Name: name, Slug: slug, State: engine.State{Containers: nodes}}
	}
	up := func(slug string) workspace.Lab { return lab(slug, slug, engine.PhaseRunning) }
	renamed := lab("mine", "config", engine.PhaseRunning)
	preferred := renamed
	preferred.Preferred = true
	for name, c := range map[string]struct {
		running []workspace.Lab
		typed   []string
		want    string
		says    bool
	}{
		"no lab":                 {nil, nil, "storm", false},
		"off the short path":     {[]workspace.Lab{up("config")}, nil, "config", true},
		"under another name":     {[]workspace.Lab{renamed}, nil, "config", true},
		"the default of several": {[]workspace.Lab{up("storm"), preferred}, nil, "config", true},
		"a begun one of several": {[]workspace.Lab{up("config"), up("storm")}, nil, "storm", true},
		"a copy among several":   {[]workspace.Lab{renamed, up("quiz")}, nil, "quiz", true},
		"a finished lesson":      {[]workspace.Lab{up("tls")}, nil, "storm", false},
		"a stopped lab":          {[]workspace.Lab{lab("config", "config", engine.PhaseExited)}, nil, "storm", false},
		"not of the course":      {[]workspace.Lab{up("shop")}, nil, "storm", false},
		"among the chapters":     {[]workspace.Lab{up("config")}, []string{"p"}, "config", true},
		"in another chapter":     {[]workspace.Lab{up("config")}, []string{"p", "1"}, "quiz", false},
	} {
		m := smallMap()
		m.running = m.unfinishedAmong(c.running)
		for _, line := range c.typed {
			m.enter(line)
		}
		if c.says {
			require.Contains(t, m.markdown(""), "**"+c.want+" is running:** Enter opens its lesson.", name)
		} else {
			require.NotContains(t, m.markdown(""), "is running", name)
		}
		got, _ := m.enter("")
		require.Equal(t, selection{takeLesson, c.want}, got, name)
	}
}

// If the course map had a second page, Enter would show that page instead of the lesson that the first line promises.
func TestTheShortPathFitsOnASmallTerminal(t *testing.T) {
	const width, rows = 78, 20
	m, err := loadMap(t.Context(), progress.New(t.TempDir(), nil))
	require.NoError(t, err)
	m.loadDemands(t.Context())

	m.running = curriculum.FirstLab
	require.Contains(t, m.markdown(""), "is running")
	require.LessOrEqual(t, len(markdown.Set(m.markdown(""), width)), rows)

	m.running = ""
	for i := range m.all {
		m.all[i].ended, m.all[i].done, m.all[i].steps = true, 1, 1
	}
	require.Contains(t, m.markdown(""), "Enter looks back")
	require.LessOrEqual(t, len(markdown.Set(m.markdown(""), width)), rows)
}

func TestEveryChapterOfTheCatalogueHasATopic(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	for _, e := range entries {
		require.Contains(t, chapterTopics, e.SecondEdition, e.Slug)
	}
}

func TestTheFinalProjectIsOnTheMap(t *testing.T) {
	m := smallMap()
	m.project = tally{2, 4}
	require.Contains(t, m.markdown(""), "| 3 | final project: shop |  |  | 2/4 |")
	chosen, _ := m.enter("3")
	require.Equal(t, selection{designSystem, "shop"}, chosen)
	_, advice := m.enter("4")
	require.Contains(t, advice, "or 3 for the final project")

	m.all[2].ended, m.project = true, tally{4, 4}
	require.Regexp(t, `(?s)Your final project is finished.*final project: shop \|  \|  \| done`, m.markdown(""))
}
