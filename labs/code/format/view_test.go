package format

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMistakesInViewsAreReportedWithTheirPlace(t *testing.T) {
	const good = "{name: a, title: t, widget: levels, series: [{value: cpu}]}"
	const main = "when: [cpu > 1], main: true"
	moment := func(keys string) string {
		return "lesson: [{show: A, view: a, moment: {text: t, " + keys + "}}]\nviews: [" + good + "]"
	}
	for text, want := range map[string]string{
		"views: [" + good + "]":               "",
		"views: [" + good + ", " + good + "]": `two views are called "a"`,

		"views: [{name: a, title: t, widget: pie}]":                                      "pie",
		"views: [{name: a, title: t, widget: lanes}]":                                    "needs series",
		"views: [{name: a, title: t, widget: waterfall, series: [{value: cpu}]}]":        "does not use series",
		"views: [{name: a, title: t, widget: waterfall, request: {to: wob}}]":            `did you mean "web"?`,
		"views: [{name: a, title: t, widget: shares, series: [{value: cpu}]}]":           "needs a part",
		"views: [{name: a, title: t, widget: levels, series: [{value: cpus}]}]":          "did you mean cpu?",
		`views: [{name: a, title: t, widget: levels, series: [{value: "cpu{node=x}"}]}]`: `no node or service "x"`,

		`views: [{name: a, title: t, widget: levels, series: [{value: cpu, row: "{to}"}]}]`:     `no label "to"`,
		"views: [{name: a, title: t, widget: levels, series: [{value: cpu}], tones: {a: red}}]": "is not a tone",

		"views: [{name: a, title: t, widget: levels, draw: history, series: [{value: cpu, limit: 1, unit: s}]}]": "",
		"views: [{name: a, title: t, widget: levels, draw: cells, series: [{value: cpu, key: a, run: b}]}]":      "",

		"views: [{name: a, title: t, widget: levels, series: [{value: cpu, limit: 1}]}]":            "draw: history",
		"views: [{name: a, title: t, widget: levels, series: [{value: cpu, key: a}]}]":              "draw: cells",
		"views: [{name: a, title: t, widget: lanes, draw: cells, series: [{value: cpu, part: a}]}]": "not use draw",

		"lesson: [{show: A, view: b}]\nviews: [" + good + "]": `there is no view "b"`,
		"lesson: [{show: A, nodes: [wob]}]":                   `did you mean "web"?`,

		"lesson: [{show: A, moment: {text: t, when: [cpu > 1]}}]": "add view to the step",

		"lesson: [{show: A, quantity: q}]":                                     "need a numeric question",
		"lesson: [{show: A, claims: [{text: t, label: l, match: x}]}]":         "needs expect",
		"lesson: [{show: A, claims: [{text: t, label: l, expect: p50 < 1s}]}]": "add quantity and moment",

		"lesson: [{show: A, question: Why}]":                       "asks no question",
		"lesson: [{show: A, readings: [{label: l, given: 1}]}]":    "add quantity",
		"lesson: [{show: A, readings: [{label: l, match: x}]}]":    "add a claim with match",
		"lesson: [{show: A, readings: [{label: l, value: cpu}]}]":  "add moment",
		"lesson: [{show: A, readings: [{label: l, value: cpus}]}]": "did you mean cpu?",
		"lesson: [{show: A, readings: [{label: l}]}]":              "a reading",
		"lesson: [{show: A, baseline: b, readings: [{label: l}]}]": "add a label",
		"lesson: [{show: A, quantity: q, readings: [{label: l}]}]": "add conclusion",

		moment("when: [cpu > 1], mark: web, main: true"):                "",
		moment("when: [cpu > 1], before: [cpu]"):                        "needs a comparison",
		moment("when: [cpu > 1], cure: {of: A, figure: f, value: cpu}"): `no earlier step with a moment is called "A"`,
		moment("when: []"):                           "when",
		moment("when: [cpu]"):                        "needs a comparison",
		moment("when: [cpu > 1], after: [cpus > 1]"): "did you mean cpu?",
		moment(`when: ["cpu{node=wob} > 1"]`):        "", // a learner's copy can have other nodes

		moment(main + "}}, {show: B, view: a, moment: {text: t, " + main): "an earlier step has the main moment",
	} {
		lab, err := Decode("lab.yaml", []byte("version: 1\ntitle: t\n"+text+"\n"))
		if err == nil {
			err = lab.CheckNames(map[string]ComposeService{"web": {Replicas: 1}})
		}
		if want == "" {
			assert.NoError(t, err)
			continue
		}
		assert.ErrorContains(t, err, want, text)
		assert.ErrorContains(t, err, "lab.yaml:3:", text)
	}
}
