package format_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

const lessons = `version: 1
title: A shop
variants:
  small: {about: a small cache, compose: small.yaml}
exercises:
  - {id: one, title: One, text: Do it., do: {checks: [{text: done, expect: errors < 1%}]}}
  - {id: two, title: Two, text: Do more., needs: [one], do: {checks: [{text: done, expect: errors < 1%}]}}
lesson:
  - show: Look
    variant: small
    needs: [{wait: 1s}]
    claims: [{text: failures, expect: errors > 1%, and: errors < 9%}, {text: it answers, prints: ok}]
  - exercise: one
  - exercise: two
`

func TestEveryMistakeInALessonIsNamed(t *testing.T) {
	_, err := format.Decode("lab.yaml", []byte(lessons))
	require.NoError(t, err)
	for want, change := range map[string][2]string{
		`leaves out the exercise "two"`:      {"  - exercise: two\n", ""},
		`there is no exercise "three"`:       {"exercise: two", "exercise: three"},
		`asks "one" twice`:                   {"exercise: two", "exercise: one"},
		`needs "one", which must come first`: {"exercise: one\n  - exercise: two", "exercise: two\n  - exercise: one"},
		`shows "Look" twice`:                 {"- exercise: one", "- show: Look\n  - exercise: one"},
		`there is no variant "large"`:        {"variant: small", "variant: large"},
		"an exercise has its own state":      {"exercise: one", "{exercise: one, variant: small}"},
		"a claim needs one of":               {", prints: ok", ""},
		"needs expect":                       {"expect: errors > 1%", "prints: ok"},
		"lab.yaml:12:":                       {"prints: ok", "prints: 'o(k'"},
	} {
		t.Run(want, func(t *testing.T) {
			require.Equal(t, 1, strings.Count(lessons, change[0]), "the piece to replace is there once")
			_, err := format.Decode("lab.yaml", []byte(strings.Replace(lessons, change[0], change[1], 1)))
			require.ErrorContains(t, err, want)
		})
	}
}
