package main

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/card"
)

// predictions is the result card of a numeric question for every possible guess, so that the browser needs no renderer
// of its own. player.js replaces the placeholders in Screen.
type predictions struct {
	Screen string `json:"screen"`
	// Step is the value of one column of a bar.
	Step float64 `json:"step"`
	// Bars has the row for a negative guess, for each length from zero, and for a guess beyond the scale.
	Bars []string `json:"bars"`
}

const guessPlaceholder, barPlaceholder = "{guess}", "{bar}"

// predictionsOf draws a card with a prediction of each length.
func predictionsOf(result *card.Card, columns int) predictions {
	longest := columns - 2*card.Margin
	p := predictions{Step: result.Scale() / float64(longest)}
	guesses := []float64{-1, 0}
	for length := range longest + 1 {
		guesses = append(guesses, (float64(length)+0.5)*p.Step)
	}

	for _, guess := range guesses {
		c := result.Predicting("your prediction", guess)
		at := slices.IndexFunc(c.Bars, func(b card.Bar) bool { return b.Kind == card.Predicted })
		c.Bars[at].Text = guessPlaceholder

		rows := strings.Split(screenOf(c.Canvas(columns, cardRows)), "\r\n")
		bar := 1 + slices.IndexFunc(rows, func(row string) bool { return strings.Contains(row, guessPlaceholder) })
		p.Bars = append(p.Bars, rows[bar])
		rows[bar] = barPlaceholder
		p.Screen = strings.Join(rows, "\r\n")
	}
	return p
}
