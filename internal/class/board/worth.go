package board

import (
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
)

// An update of ddsctl can change what an exercise of the catalogue is worth. Claims and judgements from before it are
// scaled to today's points, so they keep their share.

// releasedWorths returns the earlier worths of an exercise, by the fingerprints of their criteria.
func (c Course) releasedWorths(lab, version, id string) map[string]int {
	if c.ReleasedWorths == nil || version != "" {
		return nil
	}
	return c.ReleasedWorths(lab, id)
}

// growth returns the factor from an earlier worth of an exercise to today's. It is 1 if no release had that worth.
func (c Course) growth(lab, version, id string, then int) float64 {
	now, _ := c.exerciseIn(lab, version, id)
	if now.Worth == 0 || now.Worth == then {
		return 1
	}
	if !slices.Contains(slices.Collect(maps.Values(c.releasedWorths(lab, version, id))), then) {
		return 1
	}
	return float64(now.Worth) / float64(then)
}

// judgedToday is like Judged, but returns today's points.
func (c Course) judgedToday(lab, id, digest string) (class.Judgement, bool) {
	j, done := c.Judged(lab, id, digest)
	then := int(cents(j.Points)) // a pass has all points
	if j.Verdict != class.Confirmed {
		then = c.releasedWorths(lab, j.LabVersion, id)[j.Criteria]
	}

	j.Points *= c.growth(lab, j.LabVersion, id, then)
	return j, done
}
