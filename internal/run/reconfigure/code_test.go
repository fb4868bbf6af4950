package reconfigure

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// runningCode returns the lines of the blocks above the guide's excerpts by their files, and all of them in order.
func runningCode(l Lab) (byFile map[string][]string, all []string) {
	code, _, _ := strings.Cut(l.Setup().Code.Excerpts, "## From the guide")
	byFile = map[string][]string{}
	file := ""
	for line := range strings.SplitSeq(code, "\n") {
		if strings.HasPrefix(line, "## `") {
			file = strings.Split(line, "`")[1]
		} else if file != "" && line != "" && line[0] != '`' && line != "  …" {
			byFile[file] = append(byFile[file], line)
			all = append(all, line)
		}
	}
	return byFile, all
}

func TestTheCodeOfEveryVariantBeginsWithItsChanges(t *testing.T) {
	const firstPage = 16 // lines of code in a window at 80x24
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	for _, e := range catalogue {
		base := open(t, e.Slug, "")
		_, lines := runningCode(base)
		assert.False(t, slices.ContainsFunc(lines, changesSetting), "%s has no changes", e.Slug)

		for name, variant := range base.Definition.Format.Variants {
			varied, what := open(t, e.Slug, name), e.Slug+" "+name
			byFile, lines := runningCode(varied)
			assert.True(t, slices.ContainsFunc(lines[:min(len(lines), firstPage)], changesSetting), what)
			assert.Contains(t, varied.Setup().Code.Excerpts, "## From the guide", what)

			replaced := map[string]string{variant.Compose: ""}
			for declared, replacement := range variant.Files {
				text, err := base.Definition.File(declared)
				require.NoError(t, err)
				replaced[replacement] = string(text)
			}
			delete(replaced, "")

			if len(replaced) == 0 { // only its workloads differ
				assert.Regexp(t, `(?m)^\+ (target|path): `, strings.Join(byFile[labs.FormatFile], "\n"), what)
				continue
			}
			for file := range byFile {
				assert.Contains(t, replaced, file, what)
			}
			for file, before := range replaced {
				text, err := base.Definition.File(file)
				require.NoError(t, err)
				assertMarked(t, what, strings.Split(before, "\n"), strings.Split(string(text), "\n"), byFile[file])
			}
		}
	}
}

// assertMarked checks that all new lines are shown with a +, and that every line without a - runs.
func assertMarked(t *testing.T, what string, before, running, shown []string) {
	t.Helper()
	for _, line := range running {
		if line != "" && !slices.Contains(before, line) {
			assert.Contains(t, shown, "+ "+line, what)
		}
	}
	for _, line := range shown {
		if line[0] != '-' {
			assert.Contains(t, running, line[2:], what)
		}
	}
}

func TestTheOriginalCodeIsShownIfTheGuideHasOnlyThatOfAVariant(t *testing.T) {
	byFile, _ := runningCode(open(t, "circuit-breaker", ""))
	shown := strings.Join(byFile["haproxy.cfg"], "\n")
	require.Contains(t, shown, "server payments")
	require.NotContains(t, shown, "error-limit")
}

func TestTheCodeOfACopyHasTheEditsOfTheUser(t *testing.T) {
	atHome(t)
	draft, err := open(t, "sharded-redis", "").Edit(t.Context(), "twemproxy", "twemproxy.yml")
	require.NoError(t, err)
	marked := func(variant string) []string {
		mine := open(t, draft.Absolute, variant)
		mine.Original = OriginalOf(t.Context(), mine.Definition)
		_, lines := runningCode(mine)
		return slices.DeleteFunc(lines, func(line string) bool { return !changesSetting(line) })
	}
	require.Empty(t, marked(""))

	text := strings.Replace(string(draft.Text), "auto_eject_hosts: false", "auto_eject_hosts: perhaps", 1)
	require.NoError(t, os.WriteFile(draft.Path, []byte(text), 0o600))
	require.Equal(t, []string{"-   auto_eject_hosts: false", "+   auto_eject_hosts: perhaps"}, marked(""))
	require.Contains(t, marked("eject"), "+   auto_eject_hosts: true", "the edited file does not run")
}
