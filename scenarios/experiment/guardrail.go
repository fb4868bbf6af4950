package experiment

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/queues"
	"github.com/ddsctl/ddsctl/scenarios/judge/sample"
	"github.com/ddsctl/ddsctl/scenarios/judge/work"
)

const (
	outageShare = 0.98                   // of a workload's requests fail in an outage
	onsetShare  = 0.05                   // of them must fail before the window, because any fault hits those in flight
	severeShare = 0.1                    // of them must fail beyond the control's, so that no hiccup explains it
	lateSlack   = 250 * time.Millisecond // by which a late response exceeds the control's
)

// Harm is something that is clearly worse than in the control.
type Harm struct {
	Text string
	// Kind is the same for the same harm in another trial, whatever its figures are.
	Kind string
	// Grave is true if no gain makes up for it.
	Grave bool

	aspect          expect.Aspect
	workload        string
	isOutage        bool
	isShared        bool    // the control has it too
	moreFailed      float64 // the share of the requests that fail beyond the control's
	inGain, inPrice bool    // that figure measures it, too
}

// IsSevere reports whether a harm is grave, and more than the few failed or late requests that any system has at times.
func (h Harm) IsSevere() bool {
	isHiccup := h.aspect == expect.AboutFailures && h.moreFailed < severeShare
	return h.Grave && !isHiccup && h.aspect != expect.AboutLatency
}

// HarmsOf returns all harms of a trial. Only declarations decide which of them count, and which are grave.
func HarmsOf(e format.Experiment, control, t Trial) []Harm {
	window := slices.Concat(harmsIn(e, control.service(e), t.service(e)), harmsToContent(e, control, t))
	for i, h := range window {
		window[i].inGain = h.isMeasuredBy(e)
	}

	second, priced := harmsIn(e, control.secondYardstick(), t.secondPhase()), window
	if hasSecondPhase(e) {
		priced = second
	}
	for i, h := range priced {
		priced[i].inPrice = e.Price != nil && h.isMeasuredBy(PriceOf(e))
		if priced[i].inPrice && h.aspect == expect.AboutFailures {
			priced[i].Grave = h.isOutage
		}
	}

	return slices.Concat(window, brokenRequirements(e, control, t), worded("%s afterwards", second),
		worded("%s at first", harmsAtOnset(e, control.Onset, t.Onset)),
		HarmsWithoutFault(e, control.Healthy, t.Healthy))
}

func (h Harm) isMeasuredBy(e format.Experiment) bool {
	return h.aspect != expect.AboutLab && subjectOf(e).Covers(h.aspect, h.workload)
}

func worded(sentence string, harms []Harm) []Harm {
	for i, h := range harms {
		harms[i].Text, harms[i].Kind = fmt.Sprintf(sentence, h.Text), fmt.Sprintf(sentence, h.Kind)
	}
	return harms
}

// harmsIn compares one period of two trials. Either can be nil.
func harmsIn(e format.Experiment, control, s *Service) (harms []Harm) {
	if control == nil || s == nil {
		return nil
	}

	may := permissionsOf(e)
	for usual, u := range s.beside(control) {
		isOutage := u.failed().Share() >= outageShare
		mayFail := lists(may.Fail, u.Workload) || (lists(may.Reject, u.Workload) && !isOutage)
		if !mayFail && failsMore(usual.failed(), u.failed()) {
			h := s.harm(u, expect.AboutFailures, "%s fail", numfmt.Percent(u.failed().Share()))
			h.Grave, h.isOutage = isOutage || subjectOf(e).Includes(u.Workload), isOutage
			h.moreFailed = u.failed().Share() - usual.failed().Share()
			harms = append(harms, h)
		}
		if u.pilesUp() && clearlyMore(float64(u.Waiting[2]), float64(slices.Max(usual.Waiting[:]))) {
			h := s.harm(u, expect.AboutTraffic, "requests pile up without end")
			h.Grave = true
			harms = append(harms, h)
		}
		if usual.served() < minMeasured { // its few responses are no yardstick
			continue
		}

		if grows(usual.missed(usual.served()), u.missed(u.Requests), impact.MinShare) {
			harms = append(harms, s.harm(u, expect.AboutMisses, "%s of the reads find nothing",
				numfmt.Percent(u.Misses)))
		}
		late := impact.Limits{Share: impact.MinShare, Delay: lateSlack + time.Duration(s.Delay*float64(time.Second))}
		if usual.P99 > 0 && late.Slow(usual.yardstick(), u.latencies()) == impact.Clear {
			harms = append(harms, s.harm(u, expect.AboutLatency, "responses take %s", numfmt.Seconds(u.P90)))
		}
	}

	mayBypass := func(d work.Done) bool { return lists(may.Bypass, d.Services...) }
	needed := slices.DeleteFunc(slices.Clone(s.Work), mayBypass)
	if lack := work.Lacks(control.Work, needed, len(may.Fail) > 0); lack != "" {
		harms = append(harms, Harm{Text: lack, Kind: "work is not done", Grave: true})
	}
	if s.Backlog > queues.Batch && clearlyMore(s.Backlog, control.Backlog) {
		harms = append(harms, Harm{Text: numfmt.Count(s.Backlog) + " items are unfinished", Kind: "backlog"})
	}
	return harms
}

// harm returns a harm to the users of one workload.
func (s *Service) harm(u Users, aspect expect.Aspect, text string, figures ...any) Harm {
	h := Harm{Text: fmt.Sprintf(text, figures...), Kind: u.Workload + ": " + text, aspect: aspect, workload: u.Workload}
	if len(s.Users) > 1 {
		h.Text += " (" + u.Workload + ")"
	}
	return h
}

// harmsAtOnset returns the failures before the window, which a gain in the window can be worth.
func harmsAtOnset(e format.Experiment, control, s *Service) (harms []Harm) {
	may := permissionsOf(e)
	for usual, u := range s.beside(control) {
		mayFail := lists(slices.Concat(may.Fail, may.Reject), u.Workload)
		if !mayFail && grows(usual.failed(), u.failed(), onsetShare) {
			harms = append(harms, s.harm(u, expect.AboutFailures, "%s fail", numfmt.Percent(u.failed().Share())))
		}
	}
	return harms
}

// HarmsWithoutFault returns the part of HarmsOf that compares two healthy trials. Either can be nil. These harms are
// all grave, because users would have them every day.
func HarmsWithoutFault(e format.Experiment, control, t *Trial) []Harm {
	if control == nil || t == nil {
		return nil
	}

	harms := slices.Concat(harmsIn(e, control.Service, t.Service), harmsToContent(e, *control, *t))
	for i := range harms {
		harms[i].Grave = true
	}
	return worded("without the fault, %s", harms)
}

func harmsToContent(e format.Experiment, control, t Trial) (harms []Harm) {
	for _, workload := range slices.Sorted(maps.Keys(t.Replies)) {
		d, isInvented, isLess := sample.Loss(control.Replies[workload], t.Replies[workload])
		if isLess && !lists(permissionsOf(e).Change, workload) {
			text := "responses have " + cmp.Or(d.Words(), "other content")
			harms = append(harms, Harm{Text: text, Kind: workload + ": content", Grave: isInvented})
		}
	}
	return harms
}

// brokenRequirements returns those that a trial breaks. One that the control breaks too is no new harm, but it takes
// away from a gain: the design has improved the figure, and not what the figure stands for.
func brokenRequirements(e format.Experiment, control, t Trial) (harms []Harm) {
	for i, r := range requirementsOf(e) {
		own, isNew := t.check(i), control.check(i).Verdict != expect.Fails
		if own.Verdict == expect.Fails && (isNew || improvesAFigure(e, control, t)) {
			text := r.Otherwise + " (" + own.Text + ")"
			harms = append(harms, Harm{Text: text, Kind: r.Expect, Grave: isNew && !r.TradeOff, isShared: !isNew})
		}
	}
	return harms
}

func improvesAFigure(e format.Experiment, control, t Trial) bool {
	if control.Valid() && t.Valid() && Compare(e, control.Result, t.Result) == Better {
		return true
	}

	hasPrices := e.Price != nil && control.priceProblem() == "" && t.priceProblem() == ""
	return hasPrices && Compare(PriceOf(e), *control.Price, *t.Price) == Better
}

// grows reports whether a bad part of the requests is clearly larger than usual, by at least some share of all.
func grows(usual, own impact.Part, share float64) bool {
	limits := impact.Limits{Share: max(share, usual.Share()/(1-minChange)-usual.Share())}
	return limits.Exceeds(usual, own) == impact.Clear
}

// failsMore reports whether clearly more requests fail than usual, or clearly fewer succeed.
func failsMore(usual, own impact.Part) bool {
	ofSuccesses := impact.Limits{Share: minChange * (1 - usual.Share())}
	return grows(usual, own, impact.MinShare) || ofSuccesses.Exceeds(usual, own) == impact.Clear
}

func clearlyMore(count, other float64) bool {
	return other < (1-minChange)*count && impact.CountsDiffer(count, other, 1)
}

func permissionsOf(e format.Experiment) format.Permissions {
	return *cmp.Or(e.May, &format.Permissions{})
}

// lists reports whether a list of permissions has one of some names.
func lists(list []string, names ...string) bool {
	return slices.ContainsFunc(list, func(name string) bool { return name == "*" || slices.Contains(names, name) })
}
