package manifesttest

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// This file reads the commands of a section, and compares their output with what the section shows.

// step is a command, and the lines that the guide shows below it.
type step struct {
	command string
	shown   []string
}

var consoleBlock = regexp.MustCompile("(?s)```console\n(\\$ .*?)```")

func stepsOf(section string) (steps []step) {
	for _, block := range consoleBlock.FindAllStringSubmatch(section, -1) {
		for _, line := range lines(block[1]) {
			if command, ok := strings.CutPrefix(line, "$ "); ok {
				steps = append(steps, step{command: command})
				continue
			}
			last := &steps[len(steps)-1]
			last.shown = append(last.shown, line)
		}
	}
	return steps
}

func lines(text string) []string { return strings.Split(strings.TrimSpace(text), "\n") }

// matches reports whether a command has printed what a guide shows. The width of spaces does not matter.
func matches(shown []string, printed string) bool {
	return slices.EqualFunc(shown, lines(printed), func(want, got string) bool {
		return slices.EqualFunc(strings.Fields(want), strings.Fields(got), matchesWord)
	})
}

// tolerance is the share by which a count may differ from ~N. For ~100 of 1,000, that is four standard deviations.
const tolerance = 0.4

// matchesWord understands the notation of docs/kubectl.md: ... for any text within a word, and ~N for about N.
func matchesWord(want, got string) bool {
	if about, ok := strings.CutPrefix(want, "~"); ok {
		wanted, wantErr := strconv.ParseFloat(about, 64)
		count, gotErr := strconv.ParseFloat(got, 64)
		return wantErr == nil && gotErr == nil && math.Abs(count-wanted) <= tolerance*wanted
	}

	pattern := strings.ReplaceAll(regexp.QuoteMeta(want), `\.\.\.`, `.+`)
	return regexp.MustCompile("^" + pattern + "$").MatchString(got)
}

func TestACommandOwnsTheLinesBelowIt(t *testing.T) {
	section := "```yaml\nkind: Pod\n```\n\n```console\n$ one\n$ two\n  a\nb\n```\n\nText.\n\n```console\n$ three\n```\n"
	assert.Equal(t, []step{{"one", nil}, {"two", []string{"  a", "b"}}, {"three", nil}}, stepsOf(section))
}

func TestOutputMustBeWhatTheGuideShows(t *testing.T) {
	shown := []string{"shop-...  2/2", " ~100 v2"}
	for printed, want := range map[string]bool{
		"shop-5d8f-x2 2/2\n87 v2\n":     true,
		"shop-5d8f-x2   2/2\n 130 v2\r": true,

		"shop-5d8f-x2 1/2\n100 v2\n":        false,
		"redis-1 2/2\n100 v2\n":             false,
		"shop-5d8f-x2 2/2\n500 v2\n":        false,
		"shop-5d8f-x2 2/2\nmany v2\n":       false,
		"shop-5d8f-x2 2/2 more\n100 v2\n":   false,
		"shop-5d8f-x2 2/2\n":                false,
		"shop-5d8f-x2 2/2\n100 v2\nerror\n": false,
		"":                                  false,
	} {
		assert.Equal(t, want, matches(shown, printed), printed)
	}
}
