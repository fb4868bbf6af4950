package answer

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// precision is the number of significant digits in an answer.
const precision = 8

const digits = `[-+]?[.,]?\d+(?:[.,'_ ]\d+)*(?:e[-+]?\d+)?`

var (
	hedge = lazyre.New(`^(?:(?:about|around|roughly|approximately|approx\.?|circa|ca\.?|nearly|almost|maybe|` +
		`exactly|[~≈=]) ?)+`)
	// quantity matches a number, an optional separator with a denominator, an optional k for thousands, and the unit.
	quantity = lazyre.New(`^(` + digits + `)(?: ?(/|in|of|out of) ?(` + digits + `))?(k\b)? ?(.*)$`)
	// grouped matches a number with thousands separators. Its groups are the whole part and the decimals.
	grouped = lazyre.New(`^([-+]?[1-9]\d{0,2}(?:(?:,\d{3})+|(?:\.\d{3})+|(?:['_ ]\d{3})+))([.,]\d+)?$`)
)

// named are the numbers that people write as words or signs.
var named = map[string]string{
	"zero": "0", "none": "0", "one": "1", "two": "2", "three": "3", "four": "4", "five": "5", "six": "6", "seven": "7",
	"eight": "8", "nine": "9", "ten": "10", "once": "1x", "twice": "2x", "all": "100%",
	"half": "1/2", "a half": "1/2", "one half": "1/2", "a third": "1/3", "one third": "1/3", "two thirds": "2/3",
	"a quarter": "1/4", "one quarter": "1/4", "three quarters": "3/4",
	"½": "1/2", "⅓": "1/3", "⅔": "2/3", "¼": "1/4", "¾": "3/4",
}

// inDigits replaces a named number at the beginning of a text.
func inDigits(text string) string {
	all := strings.Fields(text)
	for n := min(2, len(all)); n > 0; n-- {
		if number, ok := named[strings.Join(all[:n], " ")]; ok {
			return strings.Join(append([]string{number}, all[n:]...), " ")
		}
	}
	return text
}

// quantityIn returns the groups of quantity for a text, or nil if that does not begin with a number.
func quantityIn(text string) []string {
	return quantity.FindStringSubmatch(calculated(inDigits(hedge.ReplaceAllString(numberWords(text), ""))))
}

// quantities is like readings, for a text that is no equation.
func quantities(ex format.Exercise, text string) ([]float64, error) {
	notNumber := fmt.Errorf("%q is not a number", text)
	notAmount := fmt.Errorf("%q is a share, but the question asks for an amount", text)
	parts := quantityIn(text)
	if parts == nil {
		return nil, notNumber
	}
	number, separator, denominator, thousands, unit := parts[1], parts[2], parts[3], parts[4], parts[5]
	unit, isPart := withoutRemark(unit, ex)
	factor, fits := convert(unit, ex)
	switch {
	case isPart && denominator != "" && ex.Predict.Number.Unit != "%":
		return nil, notAmount
	case !fits && strings.ContainsAny(unit, "0123456789"):
		return nil, fmt.Errorf("%q is not a single number", text)
	case !fits:
		return nil, fmt.Errorf("the unit %q does not fit this question", unit)
	case thousands != "" && (separator == "" || separator == "/"):
		factor *= 1000
	case thousands != "": // 540 of 2k
		denominator += "e3"
	}

	values := decimals(number)
	if denominator != "" {
		if values, fits = partOfWhole(ex, values, separator, decimals(denominator)); !fits {
			return nil, notAmount
		}
	}

	var all []float64
	for _, v := range values {
		v *= factor
		switch share := ex.Predict.Number.Unit == "%" && unit == ""; {
		case share && denominator != "" && v <= 1: // 1/3
			all = append(all, v*100)
		case share && (denominator != "" || v > 0 && v <= 1 && number != "1"): // 0.53
			all = append(all, v*100, v)
		default:
			all = append(all, v)
		}
	}
	if len(all) == 0 || slices.ContainsFunc(all, func(v float64) bool { return math.IsNaN(v) || math.IsInf(v, 0) }) {
		return nil, notNumber
	}
	for i, v := range all { // 0.53 * 100 is not exactly 53, and -0 is 0
		all[i], _ = strconv.ParseFloat(strconv.FormatFloat(v+0, 'g', precision, 64), 64)
	}
	slices.Sort(all)
	slices.Reverse(all)
	return slices.Compact(all), nil
}

// partOfWhole returns what two numbers with a separator can mean in a question: 540 of 600 is a ratio in a question
// about a percentage, and 540 in one about requests. It returns false for a ratio that cannot be the amount.
func partOfWhole(ex format.Exercise, parts []float64, separator string, wholes []float64) (_ []float64, fits bool) {
	ratios := quotients(parts, wholes)
	isProper := func(ratio float64) bool { return ratio > 0 && ratio < 1 }

	switch unit := words(ex.Predict.Number.Unit); {
	case scales[unit].dimension == "share":
		return ratios, true
	case separator == "/":
		return ratios, !isCount(unit) || !slices.ContainsFunc(ratios, isProper)
	case separator == "in":
		return ratios, unit == ""
	case unit == "": // only the range of the question can decide
		return slices.Concat(parts, ratios), true
	}
	return parts, true
}

// decimals returns the values of a number in which a comma or a point may separate either thousands or decimals.
func decimals(text string) []float64 {
	spellings := []string{text}
	if g := grouped.FindStringSubmatch(text); g != nil && (g[2] == "" || !strings.Contains(g[1], g[2][:1])) {
		spellings = append(spellings, separators.Replace(g[1])+g[2])
	}
	var values []float64
	for _, s := range spellings {
		if v, err := strconv.ParseFloat(strings.ReplaceAll(s, ",", "."), 64); err == nil && !strings.Contains(s, "_") {
			values = append(values, v)
		}
	}
	return values
}

var separators = strings.NewReplacer(",", "", ".", "", "'", "", "_", "", " ", "")

func quotients(numerators, denominators []float64) []float64 {
	var all []float64
	for _, n := range numerators {
		for _, d := range denominators {
			all = append(all, n/d)
		}
	}
	return all
}
