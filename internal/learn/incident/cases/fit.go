package cases

import (
	"slices"
	"strconv"

	"github.com/ddsctl/ddsctl/runtime/fault"
)

const (
	// starvedShare is the most that a node gets of the processor time that it needs, if its limit is the cause.
	starvedShare = 0.25
	// minCores is the lowest limit of the fault cpu.
	minCores = 0.001
)

// Fitted returns the case with its CPU limit lowered as far as this machine requires, because a limit that starves a
// node on one processor is plenty on a faster one. used has the cores that each healthy node uses.
func (c Case) Fitted(used map[string]float64) Case {
	cause, _ := fault.Parse(c.Fault) // both were validated, or are missing
	decoy, _ := fault.Parse(c.Decoy)
	threads, _ := strconv.ParseFloat(cause.Params["cpu"], 64)
	sharesLimit := fault.TraitsOf(decoy.Kind).Limits == fault.CPU && slices.Equal(cause.Targets, decoy.Targets)
	switch {
	case fault.TraitsOf(cause.Kind).Limits == fault.CPU:
		c.Fault = lowered(c.Fault, starvedShare, used)
	case sharesLimit && threads > 1:
		// The node alone has plenty, but less than it needs once it shares the limit with these threads.
		c.Decoy = lowered(c.Decoy, threads, used)
	}
	return c
}

// lowered returns the words of a fault cpu whose limit is at most a multiple of what its nodes use.
func lowered(words []string, factor float64, used map[string]float64) []string {
	spec, _ := fault.Parse(words)
	stated, _ := strconv.ParseFloat(spec.Params["cores"], 64)
	cores := stated
	for _, node := range spec.Targets {
		if used[node] > 0 {
			cores = min(cores, max(factor*used[node], minCores))
		}
	}
	if cores == stated {
		return words
	}
	return slices.Concat(words[:1], spec.Targets, []string{"--cores", strconv.FormatFloat(cores, 'g', 2, 64)})
}
