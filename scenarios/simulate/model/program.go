package model

import (
	"strconv"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// numericConstant matches a line of Python such as BUDGET = 0.1.
var numericConstant = lazyre.New(`(?m)^([A-Z_]+) = ([\d.]+)\s*(?:#.*)?$`)

// addPatterns adds the patterns that the Python program of a tier declares with constants, because a simulation cannot
// run it. The constants have the names of the tier's keys.
func addPatterns(s *Service, program string) {
	for _, found := range numericConstant.FindAllStringSubmatch(program, -1) {
		name := found[1]
		value, err := strconv.ParseFloat(found[2], 64)
		if err != nil || value == 0 {
			continue
		}
		seconds := workload.Duration(value * float64(time.Second))

		if name == "MIN_REMAINING" {
			s.MinRemaining = seconds
		}
		for i := range s.Calls {
			switch call := &s.Calls[i]; {
			case name == "MIN_REMAINING":
				call.Deadline = true
			case name == "BUDGET":
				call.Budget = value
			case name == "BACKOFF":
				call.Backoff = seconds
			case name == "LIMIT" && call.Optional:
				call.limit(int(value))
			}
		}
	}
}

// limit makes a call fail at once if so many are already in progress.
func (c *Call) limit(calls int) {
	c.Connections, c.Wait = calls, 1 // the shortest wait, because 0 means no limit
}
