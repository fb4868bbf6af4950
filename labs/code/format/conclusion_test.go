package format

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAPremiseComparesAFigureWithANumberOrWithAnotherFigure(t *testing.T) {
	figures := map[string]float64{"lost, in all": 2, "placed": 5}
	for text, want := range map[string]bool{
		"lost, in all == 2": true, "lost, in all == 0": false,
		"lost, in all < placed": true, "placed < 5": false,
		"placed <= 5": true, "placed <= lost, in all": false,
		"placed >= 5": true, "placed >= 5.1": false,
		"placed > lost, in all": true, "placed > 5": false,
	} {
		p, err := ParsePremise(text)
		require.NoError(t, err)
		assert.Equal(t, want, p.Holds(func(name string) float64 { return figures[name] }), text)
	}
}

func TestAPremiseNamesFiguresOfItsCard(t *testing.T) {
	const lab = `version: 1
title: a
lesson:
  - show: A
    quantity: q
    conclusion: c
    readings: [{label: limit, given: 1}, {label: twin, given: 2}]
    claims: [{text: failures, expect: errors < 1%}, {text: twin, expect: errors < 2%}]
    conclusion_if: [failures < limit]
`
	_, err := Decode("lab.yaml", []byte(lab))
	require.NoError(t, err)

	for premise, want := range map[string]string{
		"failures<limit":   "compares nothing",
		"failures < limt":  `the card has no figure "limt": use one of "limit"`,
		"measured > 0":     `the card has no figure "measured"`,
		"failures <= twin": `two figures are called "twin"`,
	} {
		_, err := Decode("lab.yaml", []byte(strings.Replace(lab, "failures < limit", premise, 1)))
		assert.ErrorContains(t, err, want)
	}
}
