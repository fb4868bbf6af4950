package exercise

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/history"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// outcomeWords describes, for each model, a history in which it holds and one in which it fails.
var outcomeWords = map[history.Model]struct{ holds, fails string }{
	history.Register: {"only correct answers", "an answer that cannot be correct"},
	history.Lock:     {"one owner after the other", "owners at the same time or out of order"},
	history.Queue:    {"every item delivered once", "items that are lost, duplicated or invented"},
	history.Counter:  {"every addition counted once", "a wrong count"},
	history.Set:      {"every item stored once", "items that are lost, duplicated or invented"},
}

// silence is the only count that is a time.
const silence = "silence_ms"

// countLabels describes the counts of a history.
var countLabels = map[string]string{
	"operations":         "operations",
	string(history.OK):   "successful operations",
	string(history.Fail): "failed operations",
	string(history.Info): "operations with an unknown result",
	silence:              "longest time without a success",
	"not linearizable":   "failed searches for a valid order",
	"holders":            "owners",
	"overlaps":           "overlaps of two owners",
	"tokens":             "tokens that did not grow",
	"enqueued":           "items put in",
	"dequeued":           "items taken out",
	"lost":               "acknowledged but lost",
	"duplicated":         "duplicated items",
	"unexpected":         "invented items",
	"recovered":          "done without an acknowledgement",
	"short reads":        "reads that were too low",
	"long reads":         "reads that were too high",
	"missing":            "most additions missing from a read",
	"surplus":            "most additions too many in a read",
}

// contrastHistory returns what was expected of a history, and what was measured. If it misses a requirement, they are
// only about that one: the first count that is out of its range, or else its verdict.
func contrastHistory(h format.History, want string, result history.Result) (expected, measured string) {
	for _, name := range slices.Sorted(maps.Keys(h.Counts)) {
		if count := float64(result.Counts[name]); !h.Counts[name].Contains(count) {
			figure := figureOf(name)
			return figure.Describe(check.RangeWords(h.Counts[name])), figure.WithUnit(withUnit(count, ""))
		}
	}

	if want != format.VerdictAny && want != string(result.Verdict) {
		h.Counts = nil
	}
	return expectedHistory(h, want), measuredHistory(h, result)
}

// figureOf returns the words for a count.
func figureOf(count string) check.Figure {
	figure := check.Figure{Name: cmp.Or(countLabels[count], count)}
	if count == silence {
		figure.Unit = "ms"
	}
	return figure
}

// expectedHistory describes the requirements for a history.
func expectedHistory(h format.History, verdict string) string {
	return historyWords(h, verdict, "recorded operations", func(name string) string {
		return check.RangeWords(h.Counts[name])
	})
}

// measuredHistory describes the result of a history, with the counts that the exercise asks about.
func measuredHistory(h format.History, result history.Result) string {
	return historyWords(h, string(result.Verdict), "no clear result", func(name string) string {
		return withUnit(float64(result.Counts[name]), "")
	})
}

// historyWords describes a verdict and the counts of h. It uses otherwise if the verdict is neither holds nor fails.
func historyWords(h format.History, verdict, otherwise string, value func(count string) string) string {
	outcome := otherwise
	switch words := outcomeWords[history.Model(h.Model)]; verdict {
	case format.VerdictHolds:
		outcome = words.holds
	case format.VerdictFails:
		outcome = words.fails
	}
	var counts []string
	for _, name := range slices.Sorted(maps.Keys(h.Counts)) {
		counts = append(counts, figureOf(name).Describe(value(name)))
	}
	if len(counts) == 0 {
		return outcome
	}
	return outcome + " (" + strings.Join(counts, "; ") + ")"
}
