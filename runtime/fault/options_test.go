package fault

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// onLink returns the fault that some words ask the wire for.
func onLink(t *testing.T, words string) wire.Fault {
	t.Helper()
	spec, err := Parse(strings.Fields(words))
	require.NoError(t, err, words)
	kind, err := Lookup(spec.Kind)
	require.NoError(t, err)
	faults, err := kind.(LinkKind).Faults(spec.Targets, spec.Params)
	require.NoError(t, err, words)
	require.Len(t, faults, 1, words)
	return faults[0]
}

func hasParam(help Help, name string) bool {
	return slices.ContainsFunc(help.Params, func(p Param) bool { return p.Name == name })
}

func TestEveryKindOnLinksObeysTheSelectionThatItOffers(t *testing.T) {
	options := map[string]struct {
		value string
		want  wire.Selection
	}{
		"network":     {"back", wire.Selection{Network: "back"}},
		"port":        {"80,65535,80", wire.Selection{Ports: []uint16{80, 65535}}},
		"connections": {"20%", wire.Selection{Connections: 0.2}},
		"first":       {"1", wire.Selection{First: 1}},
		"after":       {"64k", wire.Selection{After: 64 << 10}},
	}
	require.Len(t, options, len(selecting))
	for _, kind := range Kinds() {
		help := kind.Help()
		for name, option := range options {
			countsRequests := help.Name == "request" && name == "first"
			if help.On != OnLinks || !hasParam(help, name) || countsRequests {
				continue
			}
			words := strings.ReplaceAll(help.Example, "'", "") + " --" + name + " " + option.value
			assert.Equal(t, option.want, onLink(t, words).Selection, words)
		}
	}
}

func TestTheOptionsOfALinkFaultReachTheWire(t *testing.T) {
	const ms = time.Millisecond
	type request = wire.RequestFault
	for words, want := range map[string]wire.Fault{
		"cut":   {},
		"reset": {},
		"delay --delay 100ms --jitter 10ms --distribution uniform": {
			Delay: 100 * ms, Jitter: 10 * ms, Distribution: wire.Uniform},
		"delay --delay 1s --jitter 0s":                {Delay: time.Second},
		"loss --probability 100%":                     {Probability: 1},
		"loss --probability 0.1 --burst 1":            {Probability: 0.1, Burst: 1},
		"rate --rate 1kbit":                           {Rate: 1000},
		"rate --rate 1500bit":                         {Rate: 1500},
		"rate --rate 2.5Mbit/s":                       {Rate: 2_500_000},
		"rate --rate 100gbit":                         {Rate: 100e9},
		"reorder --probability 5%":                    {Probability: 0.05, Delay: 10 * ms},
		"reorder --probability 5% --delay 30ms":       {Probability: 0.05, Delay: 30 * ms},
		"duplicate --probability 10%":                 {Probability: 0.1},
		"corrupt --probability 1%":                    {Probability: 0.01},
		"corrupt --probability 1% --checksum wrong":   {Probability: 0.01},
		"corrupt --probability 1% --checksum right":   {Probability: 0.01, Unnoticed: true},
		"slow-close --delay 5s":                       {Delay: 5 * time.Second},
		"request --action duplicate --nth 1":          {Request: &request{Action: "duplicate", Nth: 1}},
		"request --action pieces --then deliver":      {Request: &request{Action: "pieces"}},
		"request --action error --status unavailable": {Request: &request{Action: "error", Status: "UNAVAILABLE"}},
		"request --action error --body busy --retry-after 2s --first 3 --operation GET": {
			Request: &request{Action: "error", Body: "busy", RetryAfter: 2, First: 3, Operation: "GET"}},
		"request --action hold-request --delay 2s --then drop --probability 50%": {
			Delay: 2 * time.Second, Probability: 0.5, Request: &request{Action: "hold-request", Drop: true}},
	} {
		want.Kind, want.From, want.To = wire.Kind(strings.Fields(words)[0]), []string{"a"}, []string{"b"}
		assert.Equal(t, want, onLink(t, words+" a->b"), words)
	}
}

func TestALinkFaultIsListedUnderTheKindThatWasAskedFor(t *testing.T) {
	for _, words := range []string{"cut a->b", "cut a<->b", "cut a->*", "isolate a,b", "partition a,a b", "reset a"} {
		assert.Equal(t, strings.Fields(words)[0], linkKind(onLink(t, words)), words)
	}
	assert.Equal(t, [][]string{{"a", "b"}, {"c"}, {"d"}}, onLink(t, "partition a,b,a|c d").Sets)
}

func TestTheOptionsOfANodeFaultReachItsProgram(t *testing.T) {
	lookups := func(p Params) ([]string, error) {
		_, words, err := dns{}.words(p)
		return words, err
	}
	programs := map[string]func(Params) ([]string, error){
		"clock": clock{}.words, "dns": lookups, "io": fileIO{}.words, "stress": stress{}.load,
	}
	for words, want := range map[string]string{
		"clock --offset -2h":                        "--offset -2h0m0s",
		"clock --offset 87600h":                     "--offset 87600h0m0s",
		"dns --delay 1m":                            "--delay 1m0s",
		"dns --fail timeout --name Redis*":          "--delay 0s --fail timeout --name redis*",
		"io --delay 1m":                             "--delay 1m0s --probability 1",
		"io --fail eio --probability 5%":            "--delay 0s --probability 0.05 --fail eio",
		"io --delay 1s --on read,sync --path /a/b/": "--delay 1s --probability 1 --folder /a/b --on read,sync",
		"stress --cpu 256":                          "--cpu 256",
		"stress --io 1 --memory 1k --path /data":    "--io 1 --memory 1024 --folder /data",
	} {
		spec, err := Parse(strings.Fields(words + " a"))
		require.NoError(t, err, words)
		got, err := programs[spec.Kind](spec.Params)
		require.NoError(t, err, words)
		assert.Equal(t, want, strings.Join(got, " "), words)
	}
}

func TestEveryOptionRefusesAValueThatMeansNothing(t *testing.T) {
	anyText := []string{"network", "operation", "body", "name", "signal", "path", "status"}
	for _, kind := range Kinds() {
		help := kind.Help()
		for _, param := range help.Params {
			if !slices.Contains(anyText, param.Name) {
				words := strings.ReplaceAll(help.Example, "'", "") + " --" + param.Name + " soon"
				_, err := Parse(strings.Fields(words))
				assert.ErrorContains(t, err, param.Name, words)
			}
		}
	}
}

func TestAnOptionHasItsLimits(t *testing.T) {
	for option, c := range map[string]struct{ accepted, refused string }{
		"cut a --port":                        {"1 65535", "0 65536 80, -1"},
		"cut a --first":                       {"1", "0 -1 1.5"},
		"cut a --after":                       {"1", "0 -1"},
		"loss a --probability":                {"0.001 1 100%", "0 0% % 1.01 101% NaN"},
		"loss a --probability 1% --burst":     {"1", "0.9 NaN"},
		"rate a --rate":                       {"1000bit 100gbit", "999bit 101gbit 1000 kbit NaNbit"},
		"delay a --delay":                     {"1m", "-1ns 61s 5"},
		"request a->b --action error --first": {"1", "0 -1"},
		"cpu a --cores":                       {"0.001 1024", "0.0009 1025 NaN"},
		"memory a --limit":                    {"6m", "6143k 0"},
		"stress a --cpu":                      {"1 256", "0 257"},
		"stress a --io 1 --path":              {"/", "data"},
		"clock a --offset":                    {"1ns -87600h", "0s 87601h -87601h"},
		"dns a --delay":                       {"1m", "0s 61s"},
		"io a --delay":                        {"1m", "0s 61s"},
		"stop a --grace":                      {"0s", "-1s"},
		"kill a --restart policy --signal":    {"SIGKILL", "SIGTERM"},
		"kill a --for":                        {"1ns", "0s -1s"},
		"kill a --share":                      {"1% 100%", "0 101%"},
		"kill a --random --seed":              {"0 18446744073709551615", "-1 x"},
	} {
		for value := range strings.FieldsSeq(c.accepted + " " + c.refused) {
			_, err := Parse(strings.Fields(option + " " + value))
			accepted := slices.Contains(strings.Fields(c.accepted), value)
			assert.Equal(t, accepted, err == nil, "%s %s: %v", option, value, err)
		}
	}
}

func TestAShareMakesAFaultRandom(t *testing.T) {
	for words, want := range map[string]Spec{
		"--random=false":         {},
		"--random=true --for 2s": {Random: true, For: 2 * time.Second},
		"--share 50% --seed 7":   {Random: true, Share: 0.5, Seed: 7},
	} {
		want.Kind, want.Targets = "kill", []string{"a"}
		got, err := Parse(strings.Fields("kill a " + words))
		require.NoError(t, err, words)
		assert.Equal(t, want, got, words)
	}
}

func TestALimitCanHaveAnEffectOnlyIfTheNodeHasItOrATighterOne(t *testing.T) {
	for limit, want := range map[int64]wire.Verdict{0: wire.No, 7: wire.Unknown, 8: wire.Unknown, 9: wire.No} {
		var node engine.Detail
		node.MemoryBytes, node.NanoCPUs = limit<<20, limit*1e9
		assert.Equal(t, want, memory{}.Holds(node, Params{"limit": "8m"}, Before{}), limit)
		assert.Equal(t, want, cpu{}.Holds(node, Params{"cores": "8"}, Before{}), limit)
	}
}
