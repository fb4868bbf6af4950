package experiment

import (
	"cmp"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// Standing is how a design ranks against another one.
type Standing int

// The standings.
const (
	Unranked Standing = iota // the trials cannot be compared
	Loses
	Level
	Mixed // each is better in something
	Beats
)

// Ranking is a standing with its reason: what the design does worse or, if it beats the other, what that does worse.
type Ranking struct {
	Standing Standing
	Reason   string
}

// Rank compares the trials of two designs, either of which can be the control. One beats the other exactly if that
// loses to it, and a worse measurement never improves its standing.
func Rank(e format.Experiment, control, a, b Trial) Ranking {
	own, other := contend(e, control, a, b), contend(e, control, b, a)
	if reason := own.defeatBy(other); reason != "" {
		return Ranking{Loses, reason}
	}
	if reason := other.defeatBy(own); reason != "" {
		return Ranking{Beats, reason}
	}

	switch {
	case !own.isMeasured || !other.isMeasured:
		return Ranking{}
	case own.drawback == "" && other.drawback == "":
		return Ranking{Standing: Level}
	}
	return Ranking{Mixed, own.drawback}
}

// contender is one side of a ranking.
type contender struct {
	toControl, toRival Verdict
	isMeasured         bool
	drawback           string // what it clearly does worse than its rival
}

func contend(e format.Experiment, control, t, rival Trial) contender {
	isShared := func(h Harm) bool { return h.isShared } // it speaks for neither of them
	c := contender{toControl: Weigh(e, control, t), toRival: weigh(e, rival, t, isShared)}
	c.isMeasured = t.Valid() && c.toControl.Outcome != Unknown && c.toControl.Why == ""

	switch v := c.toRival; {
	case v.Gain == Worse:
		c.drawback = bothValues(e, e.Figure, t.Result, rival.Result)
	case v.Price == Worse:
		c.drawback = bothValues(PriceOf(e), e.Price.Figure, *t.Price, *rival.Price)
	case len(v.Harms) > 0:
		c.drawback = v.Harms[0].Text
	}
	return c
}

func bothValues(e format.Experiment, name string, own, other Result) string {
	return joined(Name(name), own.Text(e)+" against "+other.Text(e))
}

// defeatBy returns why a contender loses to its rival, or "" if it does not.
func (c contender) defeatBy(rival contender) string {
	switch {
	case !rival.isMeasured:
		return ""
	case c.toControl.Grave && !rival.toControl.Grave:
		_, harm := c.toControl.Words()
		return cmp.Or(harm, c.drawback, "it is worse than the control")
	case !c.isMeasured, c.toControl.Grave != rival.toControl.Grave:
		return ""
	case c.toControl.Gain != Better && rival.toControl.Gain == Better && c.toRival.Gain < Same:
		return "the gain is gone"
	case rival.drawback == "" && min(rival.toRival.Gain, rival.toRival.Price) >= Same:
		return c.drawback
	}
	return ""
}
