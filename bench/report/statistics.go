package main

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

// summary contains the median of some values, and their quartiles, which enclose the middle half.
type summary struct{ low, median, high float64 }

func summarize(values []float64) summary {
	sorted := slices.Sorted(slices.Values(values))
	at := func(share float64) float64 {
		place := share * float64(len(sorted)-1)
		below := int(place)
		above := min(below+1, len(sorted)-1)
		return sorted[below] + (place-float64(below))*(sorted[above]-sorted[below])
	}
	return summary{at(0.25), at(0.5), at(0.75)}
}

const (
	ours      = "ddsctl" // the subject that is compared with the others
	minRounds = 5        // for a verdict
	maxRatio  = 100      // programs that do the same work do not differ by more
)

// comparison compares a measure of ddsctl with that of one peer.
type comparison struct {
	measure *measure
	peer    string
	ratio   float64 // our median divided by the peer's
	byRound summary // our value divided by the peer's, round by round
	rounds  int
}

// comparisons returns a comparison for each peer.
func (m *measure) comparisons() ([]comparison, error) {
	if m.invalid != "" {
		return nil, errors.New(m.invalid)
	}
	var all []comparison
	for _, peer := range m.subjects {
		if peer == ours {
			continue
		}
		c, err := m.compare(peer)
		if err != nil {
			return nil, fmt.Errorf("compared with %s, %w", peer, err)
		}
		all = append(all, c)
	}
	if len(all) == 0 {
		return nil, errors.New("no peer was measured")
	}
	return all, nil
}

func (m *measure) compare(peer string) (comparison, error) {
	a, b := m.values[ours], m.values[peer]
	if len(a) != len(b) {
		return comparison{}, fmt.Errorf("%s has %d rounds and its peer %d; each round must measure both", ours, len(a), len(b))
	}
	ratios := make([]float64, len(a))
	for i := range a {
		if a[i] <= 0 || b[i] <= 0 {
			return comparison{}, fmt.Errorf("round %d measured nothing; check that both programs do the work", i+1)
		}
		ratios[i] = a[i] / b[i]
	}
	ratio := m.median(ours) / m.median(peer)
	if ratio > maxRatio || ratio < 1.0/maxRatio {
		err := fmt.Errorf("the ratio %s is implausible; check that both programs do the same work", digits(ratio))
		return comparison{}, err
	}
	return comparison{m, peer, ratio, summarize(ratios), len(ratios)}, nil
}

// unclear is the verdict if the rounds disagree with each other, or with the ratio of the medians.
const unclear = "no clear winner"

// verdict returns the better program, if the ratio and the middle half of the rounds' ratios are on one side of 1.
func (c comparison) verdict() string {
	less := c.measure.Better == "less"
	lower, higher := max(c.ratio, c.byRound.high) < 1, min(c.ratio, c.byRound.low) > 1
	switch {
	case c.rounds < minRounds:
		return "too few rounds"
	case lower && less, higher && !less:
		return ours
	case higher && less, lower && !less:
		return c.peer
	}
	return unclear
}

// format returns a value with its unit. For seconds, it chooses a suitable multiple.
func format(value float64, unit string) string {
	switch {
	case unit == "/s":
		return digits(value) + unit
	case unit == "s" && value < 1e-3:
		return digits(value*1e6) + " µs"
	case unit == "s" && value < 1:
		return digits(value*1e3) + " ms"
	}
	return digits(value) + " " + unit
}

// digits returns a number with three significant digits, or with all digits before the decimal point, in groups.
func digits(value float64) string {
	if value == 0 {
		return "0"
	}
	decimals := max(2-int(math.Floor(math.Log10(math.Abs(value)))), 0)
	text := strconv.FormatFloat(value, 'f', decimals, 64)
	whole, rest, _ := strings.Cut(text, ".")
	for i := len(whole) - 3; i > 0; i -= 3 {
		whole = whole[:i] + "," + whole[i:]
	}
	if rest = strings.TrimRight(rest, "0"); rest == "" {
		return whole
	}
	return whole + "." + rest
}
