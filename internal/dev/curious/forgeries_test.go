package curious

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/tui/topology"
)

// forgery makes the frames of a run in testdata untrue, to prove that a rule can fail.
type forgery struct {
	run, rule, lie string
	forge          func(*frame)
}

func replace(screen *string, pattern, with string) {
	*screen = regexp.MustCompile(pattern).ReplaceAllString(*screen, with)
}

func onBothSmall(pattern, with string) func(*frame) {
	return func(f *frame) {
		replace(&f.small, pattern, with)
		replace(&f.selected, pattern, with)
	}
}

func onSelected(pattern, with string) func(*frame) {
	return func(f *frame) { replace(&f.selected, pattern, with) }
}

func onWide(pattern, with string) func(*frame) {
	return func(f *frame) { replace(&f.wide, pattern, with) }
}

const (
	markedRule    = "the broken thing is marked"
	selectionRule = "selecting a node hides nothing"
	viewsRule     = "no view is better than what the client measured"
)

var forgeries = []forgery{
	{"sharded-redis", markedRule, "a node has no mark", func(f *frame) { f.alarmed = nil }},
	{"sharded-redis", markedRule, "a link has no mark", func(f *frame) { replace(&f.picture, `↯|cut`, "") }},
	{"sharded-redis", markedRule, "unmeasured links are idle", func(f *frame) { f.picture += " idle " }},
	{"config-sidecar", "no healthy node is named as the cause", "app is the cause", func(f *frame) {
		f.strains = map[string]topology.Strain{"app": {Cause: true}}
	}},
	{"config-sidecar", "no node carries the fault of another", "app is marked", func(f *frame) {
		f.alarmed = []string{"app"}
	}},
	{"ten-percent-experiment", "a node's own trouble keeps its mark", "web-v2 has no mark", func(f *frame) {
		f.alarmed = nil
	}},

	{"config-sidecar", selectionRule, "the selection is invisible", func(f *frame) { f.highlighted = false }},
	{"config-sidecar", selectionRule, "a link loses its rate", onSelected(`(?s)\d+/s(.*─ the last)`, "$1")},
	{"config-sidecar", selectionRule, "rates swap links", onSelected(`(?s)(\d\.\d/s)(.*?)(\d\d/s)`, "$3$2$1")},
	{"config-sidecar", selectionRule, "a lane is covered", onSelected(`(?m)^ visitors .*`, "")},
	{"config-sidecar", selectionRule, "there are no lanes", onBothSmall(`(?m)^ (etcd|config|app|visitors).*`, "")},
	{"caching-layer", selectionRule, "there is no view", onBothSmall(`─ which requests`, "─ something else")},
	{"caching-layer", selectionRule, "there is no timeline", onBothSmall(`─ the last`, "─ something else")},

	{"caching-layer", viewsRule, "a bar has no failures", onWide(`▚ failed`, "━ served")},
	{"caching-layer", viewsRule, "a panel is missing", onWide(`who has to wait`, "something else")},
	{"caching-layer", viewsRule, "a history is missing", onWide(`misses that get past`, "something else")},
	{"etcd-cluster", viewsRule, "the first view is well", onWide(`(│ clients .*)no answers`, "${1}get answers")},
	{"etcd-cluster", viewsRule, "the second view is well", onWide(`(│ asks .*)no answers`, "${1}answered")},

	{"caching-layer", "the header is no better than what the client measured", "all succeed", func(f *frame) {
		f.text = strings.Replace(f.text, "requests fail", "requests succeed", 1)
	}},
	{"config-sidecar", "what was wrong before is right", "the link to app fails", onWide(`/s  p99`, "/s  5 %  p99")},
	{"caching-layer", "what was wrong before is right", "the timeline has no failures", onWide(`% fail`, "")},
	{"config-sidecar", `"no effect" never stands beside harm`, "the kill has no effect", func(f *frame) {
		f.text += "kill etcd has no effect"
	}},
	{"config-sidecar", "after healing, every mark goes away", "etcd keeps its mark", func(f *frame) {
		f.alarmed = []string{"etcd"}
	}},
}

func TestEachRuleHasAForgery(t *testing.T) {
	forged := map[string]bool{}
	for _, one := range forgeries {
		forged[one.rule] = true
		assert.FileExists(t, "testdata/"+one.run+triesSuffix)
	}
	assert.ElementsMatch(t, slices.Collect(maps.Keys(rules)), slices.Collect(maps.Keys(forged)))
}

// forger has the forgeries of a run that their rules have not rejected yet.
type forger struct{ unnoticed []forgery }

func newForger(run string) *forger {
	isOther := func(one forgery) bool { return one.run != run || *folder != "testdata" }
	return &forger{slices.DeleteFunc(slices.Clone(forgeries), isOther)}
}

func (r *forger) see(t try, f frame) {
	r.unnoticed = slices.DeleteFunc(r.unnoticed, func(one forgery) bool {
		forged := f
		one.forge(&forged)
		return rules[one.rule](t, f) && !rules[one.rule](t, forged)
	})
}

func (r *forger) check(t *testing.T) {
	for _, one := range r.unnoticed {
		t.Errorf("the rule %q accepts a forgery: %s", one.rule, one.lie)
	}
}
