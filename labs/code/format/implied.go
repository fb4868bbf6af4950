package format

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file supplies the declarations of experiments that were written before the key may existed. Those versions of
// ddsctl guessed what such an experiment is for, and it must still pass.

const all = "*"

// value matches the metric of a value, and the workload that it is limited to.
var value = lazyre.New(`^\s*(?:\w+\s*\(\s*)?(\w+)(?:.*\bworkload\s*=\s*["']?([\w.-]+))?`)

// SupplyImplied adds the permissions that follow from the figures of an experiment, unless it declares anything itself.
func SupplyImplied(e *Experiment) {
	if e.May != nil || e.Must != nil {
		return
	}

	may := Permissions{Harm: e.Price == nil && e.PriceInWords == ""}
	switch metric, workload := metricOf(e.Value); metric {
	case "status": // an error can be the right response
		may.Fail = []string{workload}
	case "failed", "errors", "succeeded":
		if slices.ContainsFunc(e.Designs, tradesFigureForPrice) {
			may.Reject = []string{workload}
		}
	}
	if isPaidInServers(e.Price) {
		may.Bypass, may.Change = []string{all}, []string{all}
	}

	if may.Harm || len(may.Fail)+len(may.Reject)+len(may.Bypass) > 0 {
		e.May = &may
	}
}

func tradesFigureForPrice(d Candidate) bool {
	return d.Should == EffectHarm && d.Costs == CostLess
}

// isPaidInServers reports whether a price is which server answers in the experiment's own window.
func isPaidInServers(p *Price) bool {
	if p == nil || len(p.Steps) > 0 {
		return false
	}

	metric, _ := metricOf(p.Value)
	return metric == "share"
}

func metricOf(text string) (metric, workload string) {
	found := value.FindStringSubmatch(text)
	switch {
	case found == nil:
		return "", all
	case found[2] == "":
		return found[1], all
	}
	return found[1], found[2]
}
