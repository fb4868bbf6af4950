package exercise

import (
	"crypto/sha256"
	_ "embed"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// earlierJSON contains, by "LAB/EXERCISE", the criteria of released exercises that are graded differently today.
// Further versions of an exercise have the key "LAB/EXERCISE@COMMIT". An entry has the key personal if that form
// has changed, too. `go test ./scenarios/exercise -run Released -update` adds the missing entries.
//
//go:embed earlier.json
var earlierJSON []byte

var earlierCriteria = sync.OnceValues(func() (all map[string]format.Exercise, err error) {
	err = json.Unmarshal(earlierJSON, &all)
	return all, err
})

// ReleasedWorths returns what an exercise of the catalogue was worth in releases that graded it differently, by the
// fingerprints of their criteria.
func ReleasedWorths(lab, id string) map[string]int { return maps.Clone(earlierWorths()[lab+"/"+id]) }

var earlierWorths = sync.OnceValue(func() map[string]map[string]int {
	all, _ := earlierCriteria() // a test reads the file
	worths := map[string]map[string]int{}
	for key, released := range all {
		name, _, _ := strings.Cut(key, "@")
		if worths[name] == nil {
			worths[name] = map[string]int{}
		}
		worths[name][fingerprintOf(released)] = released.Worth()
	}
	return worths
})

// isFor reports whether evidence can have been collected for the criteria of an exercise.
func (e Evidence) isFor(ex format.Exercise) bool {
	return e.Criteria == "" || e.Criteria == fingerprintOf(ex) || e.Criteria == fingerprintWith(ex, "")
}

// rulesFor returns the forms of an exercise, besides today's, by which the ddsctl that collected evidence can have
// graded it. Evidence that names no lab has none.
func rulesFor(ex format.Exercise, e Evidence) []format.Exercise {
	if e.Lab == "" {
		return nil
	}
	rules := earlier(e)
	for _, version := range append(slices.Clone(rules), ex) {
		if e.isFor(version) && e.Criteria != fingerprintOf(version) {
			rules = append(rules, beforeControls(version)...)
		}
	}
	return rules
}

// beforeControls returns the rules for evidence whose fingerprint lacks the control of its question. It does not tell
// whether its release accepted the numbers near the measurement, or also those near the author's number.
func beforeControls(ex format.Exercise) (rules []format.Exercise) {
	numbers := strings.Fields(keyOf(ex))
	if len(numbers) == 0 || ex.Predict.Number == nil {
		return nil
	}
	for _, control := range []string{"", numbers[0]} {
		ex.Predict = &format.Predict{Number: ex.Predict.Number}
		_ = ex.Predict.Control.UnmarshalText([]byte(control)) // only a sealed text can be invalid
		rules = append(rules, ex)
	}
	return rules
}

// earlier returns the released criteria of an exercise if the evidence was collected for them: by a released ddsctl, or
// from a copy of the lab that one has made. Samples belong to checks by their position, so today's checks do not fit.
func earlier(e Evidence) (fitting []format.Exercise) {
	all, _ := earlierCriteria() // a test reads the file
	for _, key := range slices.Sorted(maps.Keys(all)) {
		if name, _, _ := strings.Cut(key, "@"); name != e.Lab+"/"+e.Exercise || e.LabVersion != "" {
			continue
		}
		released, err := all[key].For(e.Seed)
		if personal := released.Drawn != nil; err != nil || personal != (e.Seed != "") {
			continue
		}
		if e.isFor(released) {
			fitting = append(fitting, released)
		}
	}
	return fitting
}

// criteria returns the part of an exercise that is needed to grade a number or a task.
func criteria(ex format.Exercise) format.Exercise {
	judged := func(c *format.Command) *format.Command {
		if c == nil {
			return nil
		}
		return &format.Command{Exit: c.Exit, Match: c.Match, Number: c.Number}
	}
	kept := format.Exercise{ID: ex.ID, Points: ex.Points}
	if ex.Predict != nil && ex.Predict.Number != nil {
		n, m := *ex.Predict.Number, ex.Predict.Number.Measure
		n.Measure = format.Measure{Value: m.Value, Command: judged(m.Command), History: m.History, Count: m.Count, Scale: m.Scale}
		kept.Predict = &format.Predict{Number: &n}
		return kept
	}
	kept.Do = &format.Do{All: allOrNothing(ex)}
	for _, c := range ex.Checks() {
		c.Steps, c.Window, c.Within, c.Command = nil, 0, 0, judged(c.Command)
		c.Figure, c.Unit = "", ""
		if t := c.Throughout; t != nil {
			c.Throughout = &format.Throughout{Workload: t.Workload, Failed: t.Failed}
		}
		kept.Do.Checks = append(kept.Do.Checks, c)
	}
	return kept
}

// keyOf returns the right choices or the control of a question, or "" if it has neither.
func keyOf(ex format.Exercise) string {
	switch {
	case ex.Predict == nil:
		return ""
	case ex.Predict.Number != nil:
		control, _ := ex.Predict.Control.Open(ex.ID) // the linter reports one that cannot be read
		return control
	}
	isWrong := func(key string) bool { return !ex.Predict.Answer.Is(ex.ID, key) }
	return strings.Join(slices.DeleteFunc(ex.Choices(), isWrong), " ")
}

// fingerprintOf identifies the criteria of an exercise, with its key.
func fingerprintOf(ex format.Exercise) string { return fingerprintWith(ex, keyOf(ex)) }

// fingerprintWith returns the fingerprint for a key. The releases up to 2f5ad40e used "".
func fingerprintWith(ex format.Exercise, key string) string {
	judged := criteria(ex)
	for i := range judged.Checks() { // evidence from a node and from a throwaway container fit the same check
		judged.Do.Checks[i].Simulated = false
	}

	sum := sha256.New()
	_ = json.NewEncoder(sum).Encode(judged) // a hash accepts everything
	sum.Write([]byte(key))
	return hex.EncodeToString(sum.Sum(nil)[:8])
}
