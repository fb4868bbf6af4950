package fault

import (
	"maps"
	"os"
	"slices"
	"strings"
)

// This file has the everyday words for faults: those that people search for, and short descriptions.

var synonyms = map[string]string{
	"clock":      "skew drift time",
	"corrupt":    "damage garble network",
	"cpu":        "processor throttle slow",
	"cut":        "blackhole block disconnect drop partition timeout network",
	"delay":      "slow latency lag jitter network",
	"disk":       "full space storage",
	"dns":        "resolve lookup",
	"duplicate":  "repeat network",
	"io":         "storage disk slow",
	"isolate":    "disconnect offline unplug partition network",
	"kill":       "crash die dead down",
	"loss":       "drop lose flaky network",
	"memory":     "oom ram",
	"partition":  "split netsplit split-brain network",
	"pause":      "freeze hang stall suspend timeout",
	"rate":       "bandwidth throttle slow network",
	"reorder":    "shuffle network",
	"request":    "call",
	"reset":      "refuse reject network",
	"restart":    "reboot",
	"slow-close": "linger network",
	"stop":       "shutdown terminate down",
	"stress":     "overload busy noisy slow",
}

// Synonyms returns other words for a kind of fault, the closest first.
func Synonyms(kind string) []string { return strings.Fields(synonyms[kind]) }

// descriptions has a text for each kind with the names of its parameters, in alphabetical order. A key with values
// takes precedence.
var descriptions = map[string]string{
	"clock offset":                 "shift its clock by $offset",
	"corrupt probability":          "damage $probability of the packets",
	"cpu cores":                    "limit it to $cores processors",
	"cut":                          "drop all packets, so callers wait",
	"delay delay":                  "slow each packet by $delay",
	"delay delay jitter":           "slow each packet by $delay ±$jitter",
	"disk":                         "fill its volume",
	"dns delay":                    "slow its name lookups by $delay",
	"dns fail=servfail":            "fail its name lookups with an error",
	"dns fail=timeout":             "never answer its name lookups",
	"duplicate probability":        "send $probability of the packets twice",
	"io delay":                     "slow each file access by $delay",
	"io delay on":                  "slow each $on of a file by $delay",
	"io fail on":                   "fail each $on of a file with an error",
	"isolate":                      "cut all its links; it keeps running",
	"kill":                         "crash it at once",
	"loss probability":             "lose $probability of the packets",
	"memory limit":                 "limit its memory to $limit",
	"partition":                    "split it from $others",
	"pause":                        "freeze it; its connections stay open",
	"rate rate":                    "limit the bandwidth to $rate/s",
	"reorder probability":          "deliver $probability of the packets late",
	"request action=duplicate":     "deliver the request twice",
	"request action=error":         "answer with an error instead",
	"request action=hold-response": "hold the response back until healed",
	"request action=lose-response": "do the work, but lose the response",
	"reset":                        "refuse connections, so callers fail",
	"restart":                      "stop it, and start it again at once",
	"slow-close delay":             "keep closed connections open for $delay",
	"stop":                         "shut it down cleanly",
	"stress cpu":                   "keep its processors busy with $cpu threads",
	"stress io":                    "keep its disk busy with writes",
	"stress memory":                "occupy $memory of its memory",
}

// DescribeKind returns what a fault does to its target, in a few words. others are the nodes on the other side of a
// partition. It knows the presets of each kind, and may return "" for other parameters.
func DescribeKind(kind, others string, params map[string]string) string {
	names := slices.Sorted(maps.Keys(params))
	for _, name := range names {
		if text, ok := descriptions[kind+" "+name+"="+params[name]]; ok {
			return text
		}
	}
	return os.Expand(descriptions[strings.Join(append([]string{kind}, names...), " ")], func(name string) string {
		if name == "others" {
			return others
		}
		return params[name]
	})
}
