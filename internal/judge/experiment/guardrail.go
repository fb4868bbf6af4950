package experiment

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/internal/judge/impact"
	"github.com/ddsctl/ddsctl/internal/judge/outcome"
	"github.com/ddsctl/ddsctl/internal/judge/reply"
	"github.com/ddsctl/ddsctl/internal/judge/sample"
	"github.com/ddsctl/ddsctl/internal/judge/subject"
	"github.com/ddsctl/ddsctl/internal/judge/work"
	"github.com/ddsctl/ddsctl/labs/format"
)

// The limits of the guardrails. They ask for more than a clear change, because nobody has chosen their figures.
const (
	// minShare is the share of a workload's requests that a harm must affect, and nearlyAll that of an outage.
	minShare  = 0.05
	nearlyAll = 0.98
	// A response is late if it takes lateFactor times as long as the control's, and lateSlack seconds more.
	lateFactor = 1.5
	lateSlack  = 0.25
	// minMeasured is the number of requests from which percentiles and shares mean something.
	minMeasured = 10
	// minReplies is how many responses of a sample must differ, and minOfSample their share.
	minReplies  = 3
	minOfSample = 1.0 / 3
	// maxLoadChange is the part of the larger number of requests by which two loads may differ.
	maxLoadChange = 0.2
)

// Harm is something that is clearly worse than in the control, although the experiment does not ask about it.
type Harm struct {
	Text string
	// Grave is true if it defeats the purpose: the users whom the design should help get nothing useful, others get
	// nothing at all, or the work is not done. Any other harm is a price.
	Grave bool

	aspect   subject.Aspect
	workload string // "" if it is about the servers and their work
}

// harmsOf returns what a trial does to the guardrails, with the grave harms first. It leaves out what the figures show.
func harmsOf(e format.Experiment, control, t Trial, v Verdict) []Harm {
	gain := subjectOf(e)
	harms := slices.DeleteFunc(harmsIn(control.service(gain), t.service(gain), gain), func(h Harm) bool {
		return gain.Covers(h.aspect, h.workload) && (v.Gain < Same || gain.Aspect == subject.Statuses)
	})
	harms = append(harms, harmsToContent(control, t)...)

	switch {
	case !hasSecondPhase(e):
		harms = unpaid(harms, e, v, t.service(gain))
	case control.Price != nil && t.Price != nil:
		for _, h := range unpaid(harmsIn(control.Price.Service, t.Price.Service, gain), e, v, t.Price.Service) {
			harms = append(harms, h.said("%s afterwards"))
		}
	}

	// What happens before the window is an outage that the figure leaves out.
	for _, h := range harmsIn(control.Onset, t.Onset, gain) {
		if h.aspect == subject.Failures && gain.Aspect != subject.Statuses && v.Gain >= Same {
			harms = append(harms, Harm{Text: h.said("%s at first").Text})
		}
	}

	grave := slices.DeleteFunc(slices.Clone(harms), func(h Harm) bool { return !h.Grave })
	return append(grave, slices.DeleteFunc(harms, func(h Harm) bool { return h.Grave })...)
}

// unpaid returns the harms that the price does not show. s is the period in which both were measured.
func unpaid(harms []Harm, e format.Experiment, v Verdict, s *Service) []Harm {
	if !v.HasPrice {
		return harms
	}

	price := subjectOf(PriceOf(e))
	return slices.DeleteFunc(harms, func(h Harm) bool {
		isHighEnough := v.Price == Worse || v.Price < Same && !h.Grave
		return isHighEnough && price.Covers(h.aspect, cmp.Or(h.workload, price.Workload)) && !isOutage(s, h)
	})
}

func (h Harm) said(sentence string) Harm {
	h.Text = fmt.Sprintf(sentence, h.Text)
	return h
}

// service returns what users have got in the window. Trials of earlier versions only know the failures of the
// users whom their figure is about.
func (t Trial) service(gain subject.Subject) *Service {
	users := Users{Workload: gain.Workload, Requests: t.Requests, Unserved: t.Failed}
	return cmp.Or(t.Service, &Service{Users: []Users{users}})
}

// isOutage reports whether a harm is that nearly all requests of a workload fail. No price covers that.
func isOutage(s *Service, h Harm) bool {
	u, _ := s.usersOf(h.workload)
	return h.aspect == subject.Failures && u.failures() >= nearlyAll
}

// harmsIn compares one period of two trials. Either can be nil. gain is the subject of the experiment's figure.
func harmsIn(control, s *Service, gain subject.Subject) (harms []Harm) {
	if control == nil || s == nil {
		return nil
	}

	for _, u := range s.Users {
		usual, known := control.usersOf(u.Workload)
		if !known || usual.Requests == 0 {
			continue
		}

		add := func(aspect subject.Aspect, grave bool, text string) {
			if len(s.Users) > 1 {
				text += " (" + u.Workload + ")"
			}
			harms = append(harms, Harm{Text: text, Grave: grave, aspect: aspect, workload: u.Workload})
		}
		if grows(usual.failures(), u.failures(), usual.Requests, u.Requests) {
			grave := gain.Includes(u.Workload) || u.failures() >= nearlyAll
			add(subject.Failures, grave, figure.Percent(u.failures())+" fail")
		}
		if pilesUp(usual, u) {
			add(subject.Traffic, true, "requests pile up without end")
		}
		answered := usual.Requests - usual.Unserved
		if answered >= minMeasured && grows(usual.Misses, u.Misses, answered, u.Requests-u.Unserved) {
			add(subject.Misses, false, figure.Percent(u.Misses)+" of the reads find nothing")
		}
		if wait, late := lateness(usual, u, s.Delay); late {
			add(subject.Latency, false, "responses take "+figure.Seconds(wait))
		}
	}

	if lack := work.Lacks(control.Work, s.Work, gain.Aspect == subject.Statuses); lack != "" {
		harms = append(harms, Harm{Text: lack, Grave: true, aspect: subject.Servers})
	}
	if s.Backlog > outcome.Batch && exceeds(s.Backlog, control.Backlog) {
		harms = append(harms, Harm{Text: figure.Count(s.Backlog) + " items are unfinished", aspect: subject.Traffic})
	}
	return harms
}

// grows reports whether a share of requests has clearly grown.
func grows(from, to float64, fromTotal, toTotal uint64) bool {
	e := format.Experiment{Value: "errors"}
	a, b := Result{Value: from, Requests: fromTotal}, Result{Value: to, Requests: toTotal}
	a.Noise, b.Noise = noise(e, a, 0), noise(e, b, 0)
	return fromTotal > 0 && to > from+minShare && changeOf(e, a, b) == Worse
}

// exceeds reports whether a count is clearly higher than another one.
func exceeds(count, other float64) bool {
	return impact.CountsDiffer(count, other, 1) && rise(other, count) == Better
}

// pilesUp reports whether ever more requests are open, also after the window. Later ones will fail, even if all of the
// window's own have succeeded.
func pilesUp(usual, u Users) bool {
	first, then, last := float64(u.Waiting[0]), float64(u.Waiting[1]), float64(u.Waiting[2])
	keepsGrowing := first < then && then < last && impact.CountsDiffer(last, then, 1)
	return keepsGrowing && exceeds(last, first) && exceeds(last, float64(slices.Max(usual.Waiting[:])))
}

// lateness returns a percentile that is clearly later than in the control. It compares each with a higher one of the
// control, because a percentile at the edge of the slow requests jumps by chance.
func lateness(usual, u Users, delay float64) (seconds float64, late bool) {
	isLate := func(own, control float64) bool { return control > 0 && own > lateFactor*control+lateSlack+delay }
	switch {
	case u.Requests < minMeasured || usual.failures() >= nearlyAll: // the time of a refusal is no yardstick
		return 0, false
	case usual.failures() < minShare && isLate(u.P50, usual.P75):
		return u.P50, true
	}
	return u.P90, isLate(u.P90, usual.P99)
}

// harmsToContent compares the responses that were read in two trials.
func harmsToContent(control, t Trial) (harms []Harm) {
	for _, workload := range slices.Sorted(maps.Keys(t.Replies)) {
		replies := t.Replies[workload]
		least := max(minReplies, int(math.Ceil(minOfSample*float64(len(replies)))))

		add := func(words string, grave bool) {
			text := "responses have " + cmp.Or(words, "other content")
			harms = append(harms, Harm{Text: text, Grave: grave, aspect: subject.Servers})
		}
		usual := control.Replies[workload]
		_, invented := sample.Compare(usual, replies)
		partial, _ := sample.Compare(usual, shorterThan(usual, replies))
		switch {
		case len(invented) >= least:
			add(invented[0].Words(), true)
		case len(partial) >= least:
			add(partial[0].Words(), false)
		}
	}
	return harms
}

// shorterThan returns the replies that can lack a part. A familiar page of full length, such as a report with other
// figures, may differ because the design works.
func shorterThan(usual, replies []reply.Reply) []reply.Reply {
	return slices.DeleteFunc(slices.Clone(replies), func(r reply.Reply) bool {
		return slices.ContainsFunc(usual, func(u reply.Reply) bool { return 10*r.Size >= 9*u.Size })
	})
}

// otherLoad describes how the users of two trials have sent different numbers of requests, or returns "".
func otherLoad(control, t Trial) string {
	if control.Spared != t.Spared || control.Service == nil || t.Service == nil { // the load may be the failure
		return ""
	}

	sent := func(s *Service) (requests float64) {
		for _, u := range s.Users {
			if u.Paced {
				requests += float64(u.Requests)
			}
		}
		return requests
	}
	usual, own := sent(control.Service), sent(t.Service)
	if math.Abs(own-usual) <= maxLoadChange*max(own, usual) || !impact.CountsDiffer(own, usual, 1) {
		return ""
	}
	return fmt.Sprintf("users sent %.0f requests instead of %.0f", own, usual)
}
