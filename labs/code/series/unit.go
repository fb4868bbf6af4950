package series

import (
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// multiples are the units that authors write for a metric in seconds or bytes.
var multiples = map[string]struct {
	base   string
	factor float64
}{
	"us": {"s", 1e-6}, "µs": {"s", 1e-6}, "ms": {"s", 1e-3}, "min": {"s", 60},
	"kB": {"B", 1e3}, "KB": {"B", 1e3}, "MB": {"B", 1e6}, "GB": {"B", 1e9},
	"KiB": {"B", 1 << 10}, "MiB": {"B", 1 << 20}, "GiB": {"B", 1 << 30},
	"kB/s": {"B/s", 1e3}, "KB/s": {"B/s", 1e3}, "MB/s": {"B/s", 1e6},
}

// measuredIn matches the values that are known to have a base unit. Prometheus' names end with theirs.
var measuredIn = map[string]*lazyre.Regexp{
	"s":   lazyre.New(`^\s*(p50|p99|stat:\w+_seconds)\b`),
	"B":   lazyre.New(`^\s*(memory|stat:\w+_bytes)\b`),
	"B/s": lazyre.New(`^\s*bytes\b`),
}

// BaseUnit returns the unit in which a value is measured, and the size of the declared unit in it.
func BaseUnit(value, declared string) (unit string, factor float64) {
	if m, isMultiple := multiples[declared]; isMultiple && measuredIn[m.base].MatchString(value) {
		return m.base, m.factor
	}
	return declared, 1
}
