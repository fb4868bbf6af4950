package lint_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// The lesson has another order than the exercises, and the second task edits what the first has written.
var mottoLab = map[string]string{
	"compose.yaml": "name: motto\nservices: {web: {image: ddsctl/redis}}\n",
	"motto.txt":    "be slow\n",
	"lab.yaml": `version: 1
title: T
answers: answers.yaml
workloads: [{name: shop, target: "redis://web:6379", arrival: {process: constant, rate: 5}}]
lesson: [{exercise: first}, {exercise: second}, {exercise: quiz}, {exercise: move}]
exercises:
  - {id: second, title: T, text: T, edit: &edit {files: [motto.txt], checks: [
      {text: it is quick, file: {path: motto.txt, match: quick}}, {text: it is up, expect: errors < 1%}]}}
  - {id: first, title: T, text: T, edit: *edit}
  - {id: quiz, title: T, text: T, predict: {choices: [{key: a, text: A}, {key: b, text: B}]}}
  - {id: move, title: T, text: T, do: {checks: [
      {text: unnoticed, throughout: {workload: shop, reset: [{run: {node: web, run: [undo]}}]}},
      {text: moved, expect: errors < 1%}]}}
`,
	"answers.yaml": `first:
  solution: {edits: [{file: motto.txt, old: slow, new: quick}]}
  wrong:
    - {about: lazy, fails: is quick, edits: [{file: motto.txt, old: be slow, new: be late}]}
    - {about: elsewhere, fails: is up, edits: [{file: compose.yaml, new: "#"}]}
second:
  solution: {then: [{edits: [{file: motto.txt, old: be quick, new: be quicker}]}]}
quiz: {answer: a}
move: {wrong: [{about: hasty, fails: unnoticed, commands: [ls]}]}
`,
}

func TestLintChecksSolutionsAndChecksOfTheWholeTime(t *testing.T) {
	lint := func(changes ...string) (found diag.Problems) {
		dir := t.TempDir()
		for name, text := range mottoLab {
			fixture.Write(t, dir, map[string]string{name: strings.NewReplacer(changes...).Replace(text)})
		}
		all, err := labs.Lint(t.Context(), dir, labs.LintOptions{})
		require.NoError(t, err)
		for _, f := range all {
			if f.Severity == diag.Error || strings.HasSuffix(f.File, "answers.yaml") {
				found = append(found, f)
			}
		}
		return found
	}
	require.Empty(t, lint())
	for _, c := range []struct{ old, new, want string }{
		{"old: be slow", "old: be quick", `answers.yaml:4:\d+: motto.txt does not contain "be quick"`},
		{"old: be quick", "old: be late", `answers.yaml:7:\d+: warning: motto.txt does not contain "be late"`},
		{"file: compose.yaml", "file: ../compose.yaml", `\d: cannot edit "../compose.yaml"`},
		{"fails: is up", "fails: is down", `\d: "is down" is in the text of 0 checks.*"it is quick", "it is up"`},
		{"fails: is up", "fails: it is", "in the text of 2 checks"},
		{"fails: is up,", "", "without fails"},
		{"about: lazy,", "", "add about"},
		{", commands: [ls]", "", "does nothing"},
		{"commands: [ls]", "then: [{edits: [{file: motto.txt}]}]", "has no files to edit"},
		{"motto.txt, old: be quick", "compose.yaml, old: web", "is about motto.txt"},
		{"answer: a", "answer: a, wrong: [{about: b}]", "only tasks have wrong solutions"},
		{"workload: shop", "workload: shops", `no workload "shops"`},
		{"node: web", "node: wbe", `no node "wbe"`},
		{"{text: unnoticed,", "{text: T, expect: errors < 1%}, {text: unnoticed,", "make it the first one"},
		{"text: moved,", "text: moved, steps: [{inject: [kill, web]}],", "leave out its faults"},
		{"text: moved,", "text: moved, simulated: true,", "it needs an edit task without throughout"},
	} {
		t.Run(c.want, func(t *testing.T) { require.Regexp(t, c.want, lint(c.old, c.new).Error()) })
	}
}

func TestASolutionThatNamesAVariantHasItsFiles(t *testing.T) {
	const variants = "variants: {quick: {files: {motto.txt: quick.txt}}, plain: {services: {web: {role: replica}}}}\n"
	open := func(answers string) (*labs.Lab, diag.Problems) {
		dir := t.TempDir()
		fixture.Write(t, dir, mottoLab)
		fixture.Write(t, dir, map[string]string{
			"quick.txt":    "be quick\n",
			"lab.yaml":     mottoLab["lab.yaml"] + variants,
			"answers.yaml": "quiz: {answer: a}\n" + answers,
		})
		lab, err := labs.Open(t.Context(), dir, labs.Options{})
		require.NoError(t, err)
		found, err := labs.Lint(t.Context(), dir, labs.LintOptions{})
		require.NoError(t, err)
		return lab, slices.DeleteFunc(found, func(f diag.Problem) bool { return !strings.Contains(f.File, "answers") })
	}

	lab, found := open(`first:
  solution: {variant: quick}
  wrong: [{about: a, fails: is up, variant: quick, edits: [{file: motto.txt, old: quick, new: hasty}]}]`)
	require.Empty(t, found)
	right, err := lab.ModelSolutions()
	require.NoError(t, err)
	wrong, err := lab.WrongSolutions()
	require.NoError(t, err)
	whole := labs.Replacement{File: "motto.txt", Old: "be slow\n", New: "be quick\n"}
	require.Equal(t, []labs.Replacement{whole}, right["first"].Edits)
	hasty := labs.Replacement{File: "motto.txt", Old: "quick", New: "hasty"}
	require.Equal(t, []labs.Replacement{whole, hasty}, wrong["first"][0].Edits)

	for answers, want := range map[string]string{
		"first: {solution: {variant: quikc}}": `no variant "quikc"; did you mean "quick"?`,
		"first: {solution: {variant: plain}}": "replaces none of the files",
		"move: {solution: {variant: quick}}":  "replaces none of the files",

		"second: {solution: &s {variant: quick}}\nfirst: {solution: *s}": "an earlier solution changes motto.txt",
	} {
		_, found := open(answers)
		require.ErrorContains(t, found, want)
		require.Equal(t, 2, found[0].Line)
	}
}

func TestTheFaultOfAnExperimentIsSuggestedOnce(t *testing.T) {
	for slug, fault := range map[string]string{
		"sharded-redis":  "kill redis-1", // its experiment restores the data first, so `try` names the fault
		"event-patterns": "kill splitter",
	} {
		lab, err := labs.Open(t.Context(), slug, labs.Options{})
		require.NoError(t, err)
		suggested := lab.Try()
		require.Equal(t, "ddsctl fault inject "+fault, suggested[0].Run)

		lab.Format.Try = suggested // as in a copy from an earlier version
		require.Equal(t, suggested, lab.Try())
	}
}
