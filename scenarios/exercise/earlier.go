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

	"github.com/ddsctl/ddsctl/labs/format"
)

// earlierJSON contains, by "LAB/EXERCISE", the criteria of released exercises that are graded differently today.
// Further versions of an exercise have the key "LAB/EXERCISE@COMMIT". An entry has the key personal if that form
// has changed, too.
//
//go:embed earlier.json
var earlierJSON []byte

var earlierCriteria = sync.OnceValues(func() (all map[string]format.Exercise, err error) {
	err = json.Unmarshal(earlierJSON, &all)
	return all, err
})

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
		if e.Criteria == "" || e.Criteria == fingerprintOf(released) {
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
		if t := c.Throughout; t != nil {
			c.Throughout = &format.Throughout{Workload: t.Workload, Failed: t.Failed}
		}
		kept.Do.Checks = append(kept.Do.Checks, c)
	}
	return kept
}

// fingerprintOf identifies the criteria of an exercise.
func fingerprintOf(ex format.Exercise) string {
	sum := sha256.New()
	_ = json.NewEncoder(sum).Encode(criteria(ex)) // a hash accepts everything
	return hex.EncodeToString(sum.Sum(nil)[:8])
}
