package format

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// The widgets of a View.
const (
	WidgetShares    = "shares"
	WidgetLanes     = "lanes"
	WidgetLevels    = "levels"
	WidgetWaterfall = "waterfall"
)

// View is a live picture of the lab's mechanism.
type View struct {
	// Name is the name by which the steps of the lesson refer to the view.
	Name string `json:"name" yaml:"name" jsonschema:"required,pattern=^[a-z][a-z0-9-]*$"`
	// Title describes the view in a few words.
	Title string `json:"title" yaml:"title" jsonschema:"required,minLength=1"`
	// Widget is the kind of picture: shares, lanes, levels or waterfall.
	Widget string `json:"widget" yaml:"widget" jsonschema:"required,enum=shares,enum=lanes,enum=levels,enum=waterfall"`
	// Draw is another way to draw levels: cells has one cell for each key or item, history shows each amount over time.
	Draw string `json:"draw,omitempty" yaml:"draw,omitempty" jsonschema:"enum=cells,enum=history"`
	// Series are the measurements of shares, lanes and levels.
	Series []Series `json:"series,omitempty" yaml:"series,omitempty"`
	// Request selects the request of a waterfall.
	Request *ViewRequest `json:"request,omitempty" yaml:"request,omitempty"`
	// Command prints metrics in Prometheus' text format, which become statistics of its node. It is repeated while a
	// dashboard shows the lab.
	Command *ViewCommand `json:"command,omitempty" yaml:"command,omitempty"`
	// Unit is the unit of the values: /s, s, B, B/s, % (for fractions), or a word such as keys.
	Unit string `json:"unit,omitempty" yaml:"unit,omitempty"`
	// Of is the value at which a level is full. Default: the highest recent level.
	Of float64 `json:"of,omitempty" yaml:"of,omitempty" jsonschema:"minimum=0"`
	// Window is the time that lanes and a history cover (default: 1m), or over which shares and levels are averaged
	// (default: 3s for rates, otherwise none).
	Window workload.Duration `json:"window,omitempty" yaml:"window,omitempty"`
	// Tones marks parts as good, warn, bad or idle, or gives them a colour: blue, cyan, purple or white. In the name of
	// a part, * matches any text.
	Tones map[string]string `json:"tones,omitempty" yaml:"tones,omitempty"`
	// Exclusive is a part that only one lane should be in at a time, such as owner. Two at once are shown in red.
	Exclusive string `json:"exclusive,omitempty" yaml:"exclusive,omitempty"`
	// Note is a line below the picture. It must say so if something is inferred, or is only a sample.
	Note string `json:"note,omitempty" yaml:"note,omitempty"`
}

// Series places the numbers of a metric in a view. In row, part, key and run, {LABEL} is replaced by the label's
// value. Numbers with the same row and part are added up.
type Series struct {
	// Value is a metric with filters, such as stat:keys{service=redis}. With a comparison such as > 0, each number is 1
	// or 0.
	Value string `json:"value" yaml:"value" jsonschema:"required,minLength=1" names:"series,strict"`
	// Row is the name of the bar or the lane.
	Row string `json:"row,omitempty" yaml:"row,omitempty"`
	// Part is the name of the piece of a bar, or the state of a lane.
	Part string `json:"part,omitempty" yaml:"part,omitempty"`
	// Key is the name of something that the part owns. Each key is a cell, and those that move stand out.
	Key string `json:"key,omitempty" yaml:"key,omitempty"`
	// Run is the name of the run that cells belong to. The last two runs are drawn side by side.
	Run string `json:"run,omitempty" yaml:"run,omitempty"`
	// Unit replaces the view's unit for this row of a history.
	Unit string `json:"unit,omitempty" yaml:"unit,omitempty"`
	// Limit is the amount at which this row of a history is full, and turns red.
	Limit float64 `json:"limit,omitempty" yaml:"limit,omitempty" jsonschema:"minimum=0"`
}

// ViewRequest selects the request that a waterfall shows together with its calls.
type ViewRequest struct {
	// To is the service or node that receives the request.
	To string `json:"to" yaml:"to" jsonschema:"required" names:"target,strict"`
	// Operation is a pattern for its operation, such as GET /search*. Default: any.
	Operation string `json:"operation,omitempty" yaml:"operation,omitempty"`
	// Pick chooses among the recent requests: the slowest (default), the one with the most calls, or a typical one.
	Pick string `json:"pick,omitempty" yaml:"pick,omitempty" jsonschema:"enum=slowest,enum=most-calls,enum=typical"`
	// Without are services whose calls are left out, such as a collector of traces.
	Without []string `json:"without,omitempty" yaml:"without,omitempty" names:"target"`
}

// ViewCommand is a command that measures something for a view.
type ViewCommand struct {
	// Node is the node in which the command runs. The name of a service selects all its nodes.
	Node string `json:"node" yaml:"node" jsonschema:"required" names:"target,strict"`
	// Run is the command with its arguments. It does not run in a shell.
	Run []string `json:"run" yaml:"run" jsonschema:"required,minItems=1"`
	// Every is the pause between two runs. Default: 2s.
	Every workload.Duration `json:"every,omitempty" yaml:"every,omitempty"`
}

var tones = []string{"good", "warn", "bad", "idle", "blue", "cyan", "purple", "white"}

func (c *check) views(at string, views []View) {
	names := map[string]bool{}
	for i, v := range views {
		at := fmt.Sprintf("%s[%d]", at, i)
		if names[v.Name] {
			c.add(strict.Join(at, "name"), "two views are called %q: give each its own name", v.Name)
		}
		names[v.Name] = true
		c.keysOfWidget(at, v)
		c.duration(strict.Join(at, "window"), v.Window, time.Second, 2*time.Minute)
		if v.Command != nil {
			c.duration(strict.Join(at, "command.every"), v.Command.Every, 500*time.Millisecond, time.Minute)
		}
		for _, part := range slices.Sorted(maps.Keys(v.Tones)) {
			if tone := v.Tones[part]; !slices.Contains(tones, tone) {
				c.add(strict.Join(at, "tones"), "%q is not a tone: use %s", tone, strings.Join(tones, ", "))
			}
		}
		for k, s := range v.Series {
			c.series(fmt.Sprintf("%s.series[%d]", at, k), s, v)
		}
	}
}

// keysOfWidget checks that a view has the keys that its widget needs, and none that it would ignore.
func (c *check) keysOfWidget(at string, v View) {
	waterfall := v.Widget == WidgetWaterfall
	for _, key := range []struct {
		name                string
		there, used, needed bool
	}{
		{"series", len(v.Series) > 0, !waterfall, !waterfall},
		{"request", v.Request != nil, waterfall, waterfall},
		{"command", v.Command != nil, !waterfall, false},
		{"draw", v.Draw != "", v.Widget == WidgetLevels, false},
		{"of", v.Of != 0, v.Widget == WidgetLevels, false},
		{"exclusive", v.Exclusive != "", v.Widget == WidgetLanes, false},
	} {
		switch {
		case key.there && !key.used:
			c.add(strict.Join(at, key.name), "the widget %s does not use %s: leave it out", v.Widget, key.name)
		case key.needed && !key.there:
			c.add(at, "the widget %s needs %s", v.Widget, key.name)
		}
	}
}

func (c *check) series(at string, s Series, v View) {
	query, err := series.Parse(s.Value)
	if err != nil {
		c.add(strict.Join(at, "value"), "%s", err)
		return
	}
	for _, template := range [][2]string{{"row", s.Row}, {"part", s.Part}, {"key", s.Key}, {"run", s.Run}} {
		if _, err := query.Template(template[1]); err != nil {
			c.add(strict.Join(at, template[0]), "%s", err)
		}
	}
	if s.Part == "" && v.Widget != WidgetLevels {
		c.add(at, "a series of the widget %s needs a part", v.Widget)
	}
	cells, history := v.Draw == "cells", v.Draw == "history"
	for _, key := range []struct {
		name, users string
		there, used bool
	}{
		{"key", "shares, and levels with draw: cells,", s.Key != "", cells || v.Widget == WidgetShares},
		{"run", "levels with draw: cells", s.Run != "", cells},
		{"unit", "levels with draw: history", s.Unit != "", history},
		{"limit", "levels with draw: history", s.Limit != 0, history},
	} {
		if key.there && !key.used {
			c.add(strict.Join(at, key.name), "only %s use %s in a series: leave it out", key.users, key.name)
		}
	}
}

// stepView checks that the view of a lesson's step exists in the variant that the step runs.
func (c *check) stepView(at string, s LessonStep, l *Lab) {
	variant := s.Variant
	if i := slices.IndexFunc(l.Exercises, func(e Exercise) bool { return e.ID == s.Exercise }); i >= 0 {
		variant = l.Exercises[i].Variant
	}
	views := l.With(l.Variants[variant]).Views
	if s.View != "" && !slices.ContainsFunc(views, func(v View) bool { return v.Name == s.View }) {
		c.add(strict.Join(at, "view"), "there is no view %q: declare it under views", s.View)
	}
}
