package repotest

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestTheListOfPagesHasARowForEveryPage(t *testing.T) {
	t.Chdir(root)
	const list = "docs/README.md"
	rows := []string{list}
	row := regexp.MustCompile(`(?m)^\| \[[^]]+\]\(([\w/-]+\.md)\) \| \S.* \|$`)
	for _, match := range row.FindAllStringSubmatch(read(t, list), -1) {
		rows = append(rows, "docs/"+match[1])
	}
	require.ElementsMatch(t, manualPages(t), rows, "list A is docs/, list B the tables in %s", list)
}

func TestEveryPageThatTheProgramNamesExists(t *testing.T) {
	t.Chdir(root)
	address, found := regexp.MustCompile(`\bdocs/[\w/-]+\.md\b`), 0
	for _, s := range sources(t) {
		if s.test() {
			continue
		}
		for _, page := range address.FindAllString(read(t, s.file), -1) {
			assert.FileExists(t, page, "%s names it", s.file)
			found++
		}
	}
	require.Greater(t, found, 10, "this test looks in the wrong place")
}

// modulePath returns the module's path, and the owner and the name of its repository.
func modulePath(t *testing.T) (path, owner, name string) {
	t.Helper()
	declared := regexp.MustCompile(`(?m)^module (github\.com/(\S+)/(\S+))`).FindStringSubmatch(read(t, "go.mod"))
	require.NotNil(t, declared)
	return declared[1], declared[2], declared[3]
}

func TestTheAddressOfTheRepositoryIsTheModulePath(t *testing.T) {
	t.Chdir(root)
	path, owner, name := modulePath(t)
	release := read(t, ".goreleaser.yaml")
	assert.Contains(t, release, "github: {owner: "+owner+", name: "+name+"}")
	for _, homepage := range regexp.MustCompile(`homepage: (\S+)`).FindAllStringSubmatch(release, -1) {
		assert.Equal(t, "https://"+path, homepage[1])
	}
}

// The module's path may still appear as an import path, because that works with a replace directive.
func TestNoPageSendsTheReaderToTheUnpublishedRepository(t *testing.T) {
	t.Chdir(root)
	path, owner, name := modulePath(t)
	address := regexp.MustCompile(`(://|\bgo (get|install|run) |\bgit clone (-\S+ )*)` + regexp.QuoteMeta(path) +
		`|(git@github\.com:|\buses: )` + regexp.QuoteMeta(owner+"/"+name))
	for _, dead := range []string{
		"git clone https://" + path + ".git", "[an issue](https://" + path + "/issues)",
		"go install " + path + "/cmd/ddsctl@latest", "git clone git@github.com:" + owner + "/" + name,
	} {
		require.Regexp(t, address, dead)
	}
	require.NotRegexp(t, address, "replace "+path+" => ../ddsctl")

	for _, page := range slices.Concat(manualPages(t), guides(t), glob(t, "*.md", "labs/README.md")) {
		assert.Empty(t, address.FindAllString(read(t, page), -1), "%s: the repository is not published", page)
	}
}

func TestTheReadmesFirstScreenHasTheAnimationAndTheCommandsToStartAndTest(t *testing.T) {
	t.Chdir(root)
	const lines = 16 // which leaves room for the animation
	screen, _, _ := strings.Cut(read(t, "README.md"), "\n## ")
	assert.LessOrEqual(t, strings.Count(screen, "\n"), lines)
	assert.Contains(t, screen, "](docs/dashboard.gif)")

	commands := regexp.MustCompile(`(?m)^    .+$`).FindAllString(screen, -1)
	assert.Equal(t, []string{"    make lab", "    make test"}, commands)
}

func TestTheReadmeHasFiveShortLimitsAndLinksToTheOthers(t *testing.T) {
	t.Chdir(root)
	_, section, _ := strings.Cut(read(t, "README.md"), "\n## Limits\n")
	section, _, _ = strings.Cut(section, "\n## ")

	limits := regexp.MustCompile(`(?m)^- (.+)$`).FindAllStringSubmatch(section, -1)
	assert.Len(t, limits, 5)
	for _, limit := range limits {
		assert.LessOrEqual(t, len(strings.Fields(limit[1])), 25, limit[1])
	}
	assert.Contains(t, section, "](docs/platforms.md)")
	assert.Contains(t, section, "](CHANGELOG.md#changes-that-need-a-step)", "an upgrade can need a step")
}

func TestTheChangelogBeginsWithTheFeaturesAndNamesNoCommit(t *testing.T) {
	t.Chdir(root)
	changelog := read(t, "CHANGELOG.md")
	assert.Equal(t, "## What ddsctl offers", regexp.MustCompile(`(?m)^## .+$`).FindString(changelog))
	assert.Empty(t, regexp.MustCompile(`\b[0-9a-f]{7,40}\b`).FindAllString(changelog, -1))
}

func TestTheReadmeCountsWhatTheCatalogueHas(t *testing.T) {
	t.Chdir(root)
	lessons, err := labs.Catalogue()
	require.NoError(t, err)
	incidents, err := cases.Catalogue()
	require.NoError(t, err)
	programs, err := labs.Implementable()
	require.NoError(t, err)
	const row = "| %d labs with lessons, %d incidents to solve, %d programs to write, and %d systems to design |"
	want := fmt.Sprintf(row, len(lessons), len(incidents), len(programs), len(labs.Briefs()))
	assert.Contains(t, read(t, "README.md"), want)

	assert.Contains(t, read(t, "README.md"), fmt.Sprintf("watch all %d labs without Docker", len(lessons)))
	for _, lab := range lessons {
		assert.FileExists(t, "internal/learn/recording/builtin/recordings/"+lab.Slug+".jsonl.zst")
	}
}

func TestTheReadmeAsksForTheSameMemoryAndDiskSpaceAsTheManual(t *testing.T) {
	t.Chdir(root)
	readme, install := read(t, "README.md"), read(t, "docs/install.md")
	for inManual, inReadme := range map[string]string{
		`(\d\S* GiB) of memory`:       "| memory | %s for Docker",
		`the first lab \| (\S+ GiB)`:  "the first lab uses %s",
		`(\d\S* GiB) of free disk`:    "| disk space | %s,",
		`or (\d\S* GiB) for all labs`: "or %s for all labs",
	} {
		size := regexp.MustCompile(inManual).FindStringSubmatch(install)
		require.NotNil(t, size, "docs/install.md has no %q", inManual)
		assert.Contains(t, readme, fmt.Sprintf(inReadme, size[1]))
	}
}

func TestTheReadmesCodeIsThatOfATaskBeforeItIsSolved(t *testing.T) {
	t.Chdir(root)
	code := regexp.MustCompile("(?s)In retry-storm, [^`]+```python\n(.+?)```").FindStringSubmatch(read(t, "README.md"))
	require.NotNil(t, code)
	assert.Contains(t, oneLine(read(t, "labs/ch16-common-failures/retry-storm/retry.py")), oneLine(code[1]))
}

func TestTheGlossaryDefinesTheWordsOfAnExperiment(t *testing.T) {
	t.Chdir(root)
	glossary := read(t, "docs/glossary.md")
	for _, word := range []string{"experiment", "design", "control", "placebo", "trial", "scenario"} {
		assert.Contains(t, glossary, "\n| "+word+" | ")
	}
}

func TestTheAuthorsExampleHasTheRightNumberOfItsLab(t *testing.T) {
	t.Chdir(root)
	solution := regexp.MustCompile(`solution: \{number: (\d+)`)
	right := solution.FindStringSubmatch(read(t, "labs/ch03-ambassadors/sharded-redis/answers.yaml"))
	require.NotNil(t, right)
	examples := solution.FindAllStringSubmatch(read(t, "docs/authors/writing-exercises.md"), -1)
	require.NotEmpty(t, examples)
	for _, example := range examples {
		assert.Equal(t, right[1], example[1])
	}
}

func TestTheManualExplainsEachRoleThatAGuideRuns(t *testing.T) {
	t.Chdir(root)
	guides, err := filepath.Glob("labs/ch*/*/guide.md")
	require.NoError(t, err)
	require.NotEmpty(t, guides)
	role, page := regexp.MustCompile(`(?m)^\$ .*/ddsctl node ([a-z-]+)`), read(t, "docs/images.md")
	for _, guide := range guides {
		for _, match := range role.FindAllStringSubmatch(read(t, guide), -1) {
			assert.True(t, strings.Contains(page, "| [`"+match[1]), "docs/images.md lacks %s of %s", match[1], guide)
		}
	}
}

// manualPages returns the pages of the manual, relative to the root of the repository.
func manualPages(t *testing.T) []string {
	t.Helper()
	var all []string
	for _, pattern := range []string{"docs/*.md", "docs/authors/*.md"} {
		pages, err := fs.Glob(os.DirFS("."), pattern)
		require.NoError(t, err)
		require.NotEmpty(t, pages)
		all = append(all, pages...)
	}
	return all
}

func TestEveryLinkOfTheManualLeadsToAFileAndAHeading(t *testing.T) {
	t.Chdir(root)
	link := regexp.MustCompile(`\]\(([^):#]*)(?:#([^)]+))?\)`)
	heading, punctuation := regexp.MustCompile(`(?m)^#+ (.+)$`), regexp.MustCompile(`[^\w -]`)
	others := []string{
		"README.md", "CHANGELOG.md", "SECURITY.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "labs/README.md",
	}
	for _, page := range append(manualPages(t), others...) {
		for _, match := range link.FindAllStringSubmatch(read(t, page), -1) {
			target := filepath.Join(filepath.Dir(page), cmp.Or(match[1], filepath.Base(page)))
			if _, err := os.Stat(target); !assert.NoError(t, err, page) {
				continue
			}
			if match[2] == "" {
				continue
			}
			var anchors []string
			for _, h := range heading.FindAllStringSubmatch(strings.ToLower(read(t, target)), -1) {
				anchors = append(anchors, strings.ReplaceAll(punctuation.ReplaceAllString(h[1], ""), " ", "-"))
			}
			assert.Contains(t, anchors, match[2], "%s links to %s", page, target)
		}
	}
}
