package tui

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// replayWith returns the dashboard of a replay whose lab has some code.
func replayWith(t *testing.T, code trylist.Code, concealed bool) *Model {
	session := &Session{Project: "lab", Replay: true, Code: code}
	snapshots := []telemetry.Snapshot{{Time: start, Project: "lab", Concealed: concealed}}
	return shown(t, Options{Still: true, Session: session}, 100, 30, snapshots)
}

// fileInGuide matches a code span with a path in ddsctl's images, or with the name of a source or configuration file.
var fileInGuide = regexp.MustCompile(
	"`(images/[\\w./-]+|\\w[\\w./-]*\\.(?:go|py|js|java|sh|sql|ya?ml|conf|cfg|vcl|html|lua|properties))`")

// notOfTheLab are the files in guides that no lab has: those of the book's own listings, and one that a run writes.
var notOfTheLab = []string{"nutcracker.yaml", "two_factor.py", "create_user.py", "subscribe_user.py", "register.html"}

func TestEveryFileThatAGuideNamesCanBeReadInFull(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	read := 0
	for _, entry := range catalogue {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		code := trylist.CodeOf(lab)
		m := replayWith(t, code, false)

		var names []string
		for _, match := range fileInGuide.FindAllStringSubmatch(lab.Guide(), -1) {
			if !slices.Contains(notOfTheLab, match[1]) {
				names = append(names, match[1])
			}
		}
		slices.Sort(names)
		for _, name := range slices.Compact(names) {
			text, err := lab.ReadNamed(name) // what `lab show` prints
			if !assert.NoError(t, err, "%s; a source of ddsctl belongs into images/sources.go", entry.Slug) {
				continue
			}
			if strings.HasPrefix(name, "images/") {
				onDisk, err := os.ReadFile(filepath.Join("..", name))
				require.NoError(t, err)
				require.Equal(t, string(onDisk), string(text))
			}

			at := slices.Index(code.Files, trylist.File{Name: name, Text: string(text)})
			require.GreaterOrEqual(t, at, 0, "%s: C does not have %s", entry.Slug, name)
			press(m, "C"+strings.Repeat(" left", len(code.Files)-at))
			requireWholeFile(t, m, name, string(text))
			press(m, "esc")
			read++
		}
	}
	require.Greater(t, read, len(catalogue))
}

// requireWholeFile checks that the open window has a file's name and first word, and scrolls to its last word.
func requireWholeFile(t *testing.T, m *Model, name, text string) {
	t.Helper()
	words := strings.Fields(text)
	first := m.plain()
	require.Contains(t, first, name)
	require.Contains(t, first, words[0], name)

	press(m, strings.Repeat("pgdown ", 1+strings.Count(text, "\n")/3))
	require.Contains(t, m.plain(), words[len(words)-1], name)
}

func TestAFileIsShownAsItIsWhateverItContains(t *testing.T) {
	text := "```\n# not a heading\n```\n" + strings.Repeat("long ", 40) + "tail\n\x1b]0;title\a\n"
	m := replayWith(t, trylist.Code{Excerpts: "An excerpt.", Files: []trylist.File{{Name: "a.md", Text: text}}}, false)

	press(m, "C")
	require.Regexp(t, `(?s)→: the files in full.*An excerpt`, m.plain())
	press(m, "right")
	require.Regexp(t, "(?s)a.md.*file 1 of 1.*```.*# not a heading.*```.*tail", m.plain())
	require.NotContains(t, m.View().Content, "\x1b]0;")
	press(m, "right")
	require.Contains(t, m.plain(), "An excerpt")
}

func TestAReplayShowsNoCodeOfAnIncidentOrOfAnUnknownLab(t *testing.T) {
	incident := replayWith(t, trylist.Code{Excerpts: "An excerpt."}, true)
	press(incident, "C")
	require.Contains(t, incident.plain(), "not available during an incident")

	unknown := replayWith(t, trylist.Code{}, false)
	press(unknown, "C")
	require.Contains(t, unknown.plain(), "not of a lab of the catalogue")
}
