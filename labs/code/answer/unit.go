package answer

import (
	"slices"
	"strings"
	"unicode"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// scale is a unit that can be converted to others of its dimension.
type scale struct {
	dimension string
	size      float64
}

var scales = func() map[string]scale {
	all := map[string]scale{}
	for names, s := range map[string]scale{
		"%,percent,per cent,pct":                        {"share", 1},
		"x,×,times,time,fold,-fold":                     {"factor", 1},
		"µs,μs,us,microsecond,microseconds":             {"time", 1e-6},
		"ms,msec,msecs,millis,millisecond,milliseconds": {"time", 1e-3},
		"s,sec,secs,second,seconds":                     {"time", 1},
		"min,mins,minute,minutes":                       {"time", 60},
		"h,hour,hours":                                  {"time", 3600},
	} {
		for name := range strings.SplitSeq(names, ",") {
			all[name] = s
		}
	}
	return all
}()

var (
	// rate matches what is counted, and the time in which it is counted.
	rate = lazyre.New(`^(.*?) ?(?:/ ?|\b(?:per|a|an|each|every) )(\pL+)$`)
	// remark matches a unit, and what follows it in "50 % of the requests" and "3 times as many".
	remark = lazyre.New(`^(?:(.*?) )?(of|as) (\D*)$`)
	// oneOf matches the unit in "half of a second".
	oneOf = lazyre.New(`^(?:of )?(?:a|an|one) (\pL+)$`)
)

// fillers are the words that a remark can have besides those of the question.
var fillers = strings.Fields("the all its their them these those that which will time " +
	"many much often long fast slow high large big before")

// withoutRemark returns a unit without the words after it that only say what it refers to, and whether they name a
// whole. It keeps them if any of them could change the number.
func withoutRemark(unit string, ex format.Exercise) (rest string, isPart bool) {
	if one := oneOf.FindStringSubmatch(unit); one != nil && scales[one[1]].dimension == "time" {
		if _, askedPer := split(words(ex.Predict.Number.Unit)); askedPer == 0 { // "2 a second" is a rate
			return one[1], false
		}
	}

	parts := remark.FindStringSubmatch(unit)
	if parts == nil || unit == words(ex.Predict.Number.Unit) {
		return unit, false
	}
	for word := range strings.FieldsSeq(parts[3]) {
		isNumber := named[word] != ""
		if !slices.Contains(fillers, word) && word != parts[2] && (isNumber || !countable(word, ex)) {
			return unit, false
		}
	}
	return parts[1], parts[2] == "of"
}

// convert returns the factor from a unit to the unit of a question, and false if the unit does not fit.
func convert(unit string, ex format.Exercise) (factor float64, fits bool) {
	asked := words(ex.Predict.Number.Unit)
	if unit == asked || unit == "" {
		return 1, true
	}
	if to, ok := scales[asked]; ok {
		from := scales[unit]
		return from.size / to.size, from.dimension == to.dimension
	}
	counted, per := split(unit)
	_, askedPer := split(asked)
	switch {
	case !countable(counted, ex), per != 0 && askedPer == 0:
		return 0, false
	case per == 0:
		return 1, true
	}
	return askedPer / per, true
}

// split returns what a unit counts and, if it is a rate, in how many seconds.
func split(unit string) (counted string, seconds float64) {
	if slices.Contains([]string{"rps", "qps", "hz"}, unit) {
		return "", 1
	}
	if parts := rate.FindStringSubmatch(unit); parts != nil && scales[parts[2]].dimension == "time" {
		return parts[1], scales[parts[2]].size
	}
	return unit, 0
}

// isCount reports whether a unit is the plural of something that is counted, such as requests.
func isCount(unit string) bool {
	_, measures := scales[unit]
	_, per := split(unit)
	return !measures && per == 0 && strings.HasSuffix(unit, "s")
}

// countable reports whether the question can count these things: they are requests, or it mentions them. Their name
// can be singular or abbreviated.
func countable(things string, ex format.Exercise) bool {
	mentioned := strings.FieldsFunc(strings.ToLower("requests msgs "+ex.Predict.Number.Unit+" "+ex.Text),
		func(r rune) bool { return !unicode.IsLetter(r) })
	for word := range strings.FieldsSeq(things) {
		stem := strings.TrimRight(word, "sy")
		matches := func(m string) bool { return strings.HasPrefix(m, stem) }
		if _, measures := scales[word]; measures || len(word) < 3 || len(stem) < 2 || !slices.ContainsFunc(mentioned, matches) {
			return false
		}
	}
	return true
}
