// Package series selects labelled numbers from a Snapshot, for the views of a lab's mechanism.
//
//	query, err := series.Parse("stat:keys{service=redis}")
//	name, err := query.Template("{node}")
//	for _, point := range query.Read(snapshot) { fmt.Println(name.For(point), point.Value) }
//
// An expectation reduces a period to one number. A query keeps the numbers of one moment apart, each with its labels.
package series

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/spelling"
)

// Query is a metric with filters on its labels, and perhaps a comparison.
type Query struct {
	name    string // of the metric
	metric  metric
	filters []Filter
	compare func(value float64) bool // nil without a comparison
	sides   []Query                  // of a difference
}

// Filter is a condition on a label.
type Filter struct {
	Label string
	// Values are alternatives, in which * matches any text.
	Values []string

	excludes bool
	pattern  *regexp.Regexp
}

var (
	querySyntax    = lazyre.New(`^([^\s{}<>=!]+)\s*(?:\{(.*)\})?\s*(?:([<>]=?|[=!]=)\s*(\S+))?$`)
	filterSyntax   = lazyre.New(`^\s*(\w+)\s*(!?=)\s*(\S.*?)\s*$`)
	templateSyntax = lazyre.New(`\{(\w*)\}`)
)

// Parse reads a query such as `answered{workload=shop, by=HIT|MISS}`, `stat:holds > 0` or `stat:sent - stat:done`.
func Parse(text string) (Query, error) {
	if parts := arithmetic.FindStringSubmatch(text); parts != nil {
		return difference(parts[1], parts[2], parts[3])
	}
	parts := querySyntax.FindStringSubmatch(strings.TrimSpace(text))
	if parts == nil {
		return Query{}, errors.New("write a metric, then labels and a comparison if needed: stat:keys{node=a} > 0")
	}
	m, err := lookUp(parts[1])
	if err != nil {
		return Query{}, err
	}
	q := Query{name: parts[1], metric: m}
	for text := range strings.SplitSeq(parts[2], ",") {
		if strings.TrimSpace(text) == "" {
			continue
		}
		f, err := q.filter(text)
		if err != nil {
			return Query{}, err
		}
		q.filters = append(q.filters, f)
	}
	if parts[3] != "" {
		q.compare, err = comparison(parts[3], parts[4])
	}
	return q, err
}

func (q Query) filter(text string) (Filter, error) {
	parts := filterSyntax.FindStringSubmatch(text)
	if parts == nil {
		return Filter{}, fmt.Errorf("%q is not a filter such as node=redis-1 or by!=MISS", strings.TrimSpace(text))
	}
	f := Filter{Label: parts[1], excludes: parts[2] == "!=", Values: strings.Split(parts[3], "|")}
	f.pattern = Pattern(f.Values...)
	return f, q.metric.has(f.Label)
}

// Pattern returns an expression that matches any of the texts, in which * matches any text. Its first group captures
// the text that the first * matches.
func Pattern(texts ...string) *regexp.Regexp {
	alternatives := make([]string, len(texts))
	for i, text := range texts {
		alternatives[i] = strings.ReplaceAll(regexp.QuoteMeta(strings.ToValidUTF8(text, "")), `\*`, "(.*)")
	}
	return regexp.MustCompile("^(?:" + strings.Join(alternatives, "|") + ")$")
}

func comparison(operator, number string) (func(float64) bool, error) {
	limit, err := strconv.ParseFloat(number, 64)
	if err != nil {
		return nil, fmt.Errorf("%q is not a number without a unit, such as 0.5", number)
	}
	return Bound{operator, limit}.MetBy, nil
}

func lookUp(name string) (metric, error) {
	if stat, ok := strings.CutPrefix(name, "stat:"); ok && stat != "" {
		return statMetric(stat), nil
	}
	if m, ok := metrics[name]; ok {
		return m, nil
	}
	names := slices.Sorted(maps.Keys(metrics))
	if guess := spelling.Nearest(name, names); guess != "" {
		return metric{}, fmt.Errorf("unknown metric %q: did you mean %s?", name, guess)
	}
	return metric{}, fmt.Errorf("unknown metric %q: use %s, or stat:NAME for a component's own statistics",
		name, strings.Join(names, ", "))
}

// Filters returns the query's conditions on labels. For a difference, these are the conditions of both sides.
func (q Query) Filters() []Filter {
	all := slices.Clone(q.filters)
	for _, side := range q.sides {
		all = append(all, side.filters...)
	}
	return all
}

// Compares reports whether the query has a comparison, so that its values are 1 or 0.
func (q Query) Compares() bool { return q.compare != nil }

// passes reports whether a point meets the condition. The name of a service also matches its nodes.
func (f Filter) passes(p Point) bool {
	matches := f.pattern.MatchString(p.Labels[f.Label])
	if service, ok := serviceLabels[f.Label]; ok && !matches {
		matches = f.pattern.MatchString(p.Labels[service])
	}
	return matches != f.excludes
}

// Template is a text in which {LABEL} is replaced by the value of a label.
type Template string

// Template checks that the query has the labels that a text uses.
func (q Query) Template(text string) (Template, error) {
	for _, found := range templateSyntax.FindAllStringSubmatch(text, -1) {
		if q.sides != nil {
			return "", fmt.Errorf("a difference is one number without labels: write a name in place of %s", found[0])
		}
		if err := q.metric.has(found[1]); err != nil {
			return "", err
		}
	}
	return Template(text), nil
}

// Fits reports whether a point has all the labels that the text uses.
func (t Template) Fits(p Point) bool {
	return !slices.ContainsFunc(templateSyntax.FindAllStringSubmatch(string(t), -1), func(found []string) bool {
		return p.Labels[found[1]] == ""
	})
}

// For returns the text for a point.
func (t Template) For(p Point) string {
	if !strings.Contains(string(t), "{") {
		return string(t)
	}
	return templateSyntax.ReplaceAllStringFunc(string(t), func(label string) string {
		return p.Labels[strings.Trim(label, "{}")]
	})
}
