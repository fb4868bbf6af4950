package experiment

import (
	"slices"
	"strconv"
	"strings"
	"time"

	sizes "github.com/docker/go-units"
)

// inOrder returns the entries in the order of a table. Edits that vary the same settings of one design form a series.
// It stands where its first edit does, in the order of its numbers.
func (l Log) inOrder() (ordered Log) {
	for i, entry := range l {
		if !slices.ContainsFunc(l[:i], entry.isInSeriesWith) {
			series := Log{entry}
			for _, later := range l[i+1:] {
				if entry.isInSeriesWith(later) {
					series = append(series, later)
				}
			}
			ordered = append(ordered, series.byNumbers()...)
		}
	}
	return ordered
}

// isInSeriesWith reports whether two entries give new values to the same settings of the same design.
func (e Entry) isInSeriesWith(other Entry) bool {
	sameSetting := func(a, b replacement) bool { return a.key != "" && a.key == b.key && a.from == b.from }
	own := replacementsIn(e.EditLines)
	return len(own) > 0 && e.Base == other.Base && slices.EqualFunc(own, replacementsIn(other.EditLines), sameSetting)
}

// byNumbers sorts a series by the new values of its settings. A setting whose values are no numbers does not count.
func (l Log) byNumbers() Log {
	values := map[int][]string{} // by the index of the setting
	for _, entry := range l {
		for setting, r := range replacementsIn(entry.EditLines) {
			values[setting] = append(values[setting], r.to)
		}
	}

	numbers := map[string][]float64{} // by the name of the row
	for setting := range len(values) {
		for i, number := range numbersOf(values[setting]) {
			numbers[l[i].Row()] = append(numbers[l[i].Row()], number)
		}
	}

	slices.SortStableFunc(l, func(a, b Entry) int { return slices.Compare(numbers[a.Row()], numbers[b.Row()]) })
	return l
}

// numbersOf returns the values of one setting as numbers, or nil unless all are plain numbers, times or sizes.
// They are read together, because 5m is a time beside 30s, and a size beside 1g.
func numbersOf(values []string) []float64 {
	for _, parse := range []func(string) (float64, error){parsePlain, parseTime, parseSize} {
		var numbers []float64
		for _, value := range values {
			if number, err := parse(value); err == nil {
				numbers = append(numbers, number)
			}
		}
		if len(numbers) == len(values) {
			return numbers
		}
	}
	return nil
}

func parsePlain(text string) (float64, error) {
	return strconv.ParseFloat(strings.TrimSuffix(text, "%"), 64)
}

func parseTime(text string) (float64, error) {
	if days, inDays := strings.CutSuffix(text, "d"); inDays {
		d, err := time.ParseDuration(days + "h")
		return 24 * d.Seconds(), err
	}
	d, err := time.ParseDuration(text)
	return d.Seconds(), err
}

func parseSize(text string) (float64, error) {
	bytes, err := sizes.RAMInBytes(text)
	return float64(bytes), err
}
