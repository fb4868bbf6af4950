package cases

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

var sharedLabs = map[[2]string]*labs.Lab{}

// sharedLab opens a lab of the catalogue once for all cases and tests, which must not change it.
func sharedLab(t *testing.T, slug, variant string) (lab *labs.Lab, err error) {
	key := [2]string{slug, variant}
	if sharedLabs[key] == nil {
		sharedLabs[key], err = labs.Open(t.Context(), slug, labs.Options{Variant: variant})
	}
	return sharedLabs[key], err
}

func TestTheCatalogueIsBroadAndEachCaseCanBeTested(t *testing.T) {
	all, err := Catalogue()
	require.NoError(t, err)
	seeds, slugs, kinds, levels := map[uint64]bool{}, map[string]bool{}, map[string]bool{}, map[Level]bool{}
	for _, c := range all {
		assert.False(t, seeds[c.Seed], "two incidents have the seed %d", c.Seed)
		assert.Less(t, c.Seed, uint64(1000), "random seeds start there")
		seeds[c.Seed], slugs[c.Lab], levels[c.Level] = true, true, true
		if c.Fault != nil {
			kinds[c.Fault[0]] = true
		}
		assert.GreaterOrEqual(t, len(c.Harmless), 3, "incident %d lists too few harmless changes", c.Seed)
		assert.False(t, c.Level == Hard && c.Remedy == nil, "incident %d is hard, but has no remedy", c.Seed)
		assert.True(t, c.Sign.Expect != nil || c.Sign.Run != nil && c.Sign.Prints != "",
			"incident %d: nothing checks its sign", c.Seed)
		assert.Equal(t, c.Seed, Order(all, "", c.Seed)[0].Seed)
		if c.Level == Easy {
			assert.Contains(t, []string{"dead", "frozen"}, c.Truth().Diagnosis.Name, c.Seed)
		}
		_, err := sharedLab(t, c.Lab, c.Variant)
		assert.NoError(t, err)
		_, err = sharedLab(t, c.Lesson(), "")
		assert.NoError(t, err)
	}
	assert.GreaterOrEqual(t, len(all), 60)
	assert.GreaterOrEqual(t, len(slugs), 15)
	assert.GreaterOrEqual(t, len(kinds), 15, slices.Sorted(maps.Keys(kinds)))
	assert.Len(t, levels, 3)
}

func TestALearnersCopyAndTheLabsFilesKeepTheCausesSecret(t *testing.T) {
	all, err := Catalogue()
	require.NoError(t, err)
	lab, err := labs.Open(t.Context(), all[0].Lab, labs.Options{})
	require.NoError(t, err)
	_, err = lab.File("incidents.yaml")
	require.ErrorContains(t, err, "contains the causes")
	copied, err := labs.InitForLearner(t.Context(), all[0].Lab, t.TempDir()+"/mine")
	require.NoError(t, err)
	require.NotRegexp(t, "incidents", strings.Join(copied, " "))
}

func TestAMistakeInAFileIsNamed(t *testing.T) {
	const good = "version: 1\ncases:\n  - {seed: 7, level: easy, fault: [kill, a], cause: x, sign: {text: y}}\n"
	for says, text := range map[string]string{
		"":                               good,
		`unknown fault "kil"`:            strings.Replace(good, "kill", "kil", 1),
		"7: duplicate can only be a dec": strings.Replace(good, "kill, a", "duplicate, a, --probability, 5%", 1),
		"cannot have --random or --for":  strings.Replace(good, "kill, a", "kill, a, --for, 5s", 1),
		"incidents.yaml:3":               strings.Replace(good, "easy", "simple", 1),
		`"gone" is not a kind`:           strings.Replace(good, "cause:", "alike: [a gone], cause:", 1),
		"sign: ":                         strings.Replace(good, "text: y", "text: y, expect: [erors > 1%]", 1),
		"exactly one of fault, change":   strings.Replace(good, "fault: [kill, a], ", "", 1),
		"no change to revert":            strings.Replace(good, "x,", "x, remedy: {text: z, revert: true},", 1),
		"needs revert, edits or run":     strings.Replace(good, "x,", "x, remedy: {text: z},", 1),
		"goals: expectation":             strings.Replace(good, "x,", "x, goals: [{expect: q < 1, alert: z}],", 1),
		"the same seed":                  good + strings.Split(good, "\n")[2],
	} {
		_, err := read("lab", func() (string, []byte, error) { return "incidents.yaml", []byte(text), nil })
		if says == "" {
			assert.NoError(t, err)
		} else {
			assert.ErrorContains(t, err, says)
		}
	}
}

// topology returns a lab with these links. A node that is called tls shares the network of web.
func topology(links ...string) (s telemetry.Snapshot) {
	for _, link := range links {
		from, to, _ := strings.Cut(link, "->")
		s.Links = append(s.Links, telemetry.Link{From: from, To: to, Observed: true})
		for _, name := range []string{from, to} {
			if name != "host" && owner(name, s) == "" {
				s.Nodes = append(s.Nodes, telemetry.Node{Name: name, Service: regexp.MustCompile(`-\d$`).ReplaceAllString(name, ""), Kind: name,
					Phase: engine.PhaseRunning, NetworkOf: map[string]string{"tls": "web"}[name]})
			}
		}
	}
	return s
}

var shop = topology("client->tls", "host->web", "web->api-1", "web->api-2", "api-1->db", "api-2->db", "api-1->mail")

func TestAnswersThatMeasurementsCannotTellApartCountAlike(t *testing.T) {
	for _, c := range []struct{ fault, alike, answer, want string }{
		{"kill api-2", "", "api-2 dead", "right"},
		{"kill api-2", "", "STOP Api-2", "right"},
		{"kill api-2", "", "api dead", "kind"},
		{"kill api", "", "api-2, api-1 crashed", "right"},
		{"kill api-2", "", "api-2 frozen", "place"},
		{"kill api-2", "", "db slow", "wrong"},
		{"delay api-1->db --delay 1s", "", "'db->api-1' rate", "right"},
		{"delay api-1->db --delay 1s", "", "db slow", "kind"},
		{"delay api-1->mail --delay 1s", "", "mail slow", "right"},
		{"delay api-1->mail --delay 1s", "", "mail cpu", "place"},
		{"delay api-1->mail --delay 1s", "mail cpu", "mail cpu", "right"},
		{"isolate db", "", "api db cut", "right"},
		{"isolate db", "", "api-1 db cut", "kind"},
		{"partition db api", "", "db isolated", "right"},
		{"cut client->web", "", "client <-> tls cut", "right"},
		{"corrupt web->api-1 --probability 5%", "", "web api-1 lossy", "right"},
		{"corrupt web->api-1 --probability 5% --checksum right", "", "web api-1 lossy", "place"},
		{"stress db --io 2", "", "db io", "right"},
		{"io db --fail enospc", "", "db full", "right"},
		{"kill db", "", "dbb dead", `there is no node "dbb"`},
		{"kill db", "", "web db cut", "no link of web and db has carried traffic"},
		{"kill db", "", "db broken", `"broken" is not a kind of fault`},
		{"kill db", "", "dead", "an answer has a place and a kind"},
	} {
		posed := Case{Fault: strings.Fields(c.fault), Alike: slices.DeleteFunc([]string{c.alike}, func(a string) bool { return a == "" })}
		answer, err := ParseAnswer(c.answer)
		var j Judgement
		if err == nil {
			j, err = posed.Judge(answer, shop)
		}
		got := cmp.Or(map[bool]string{true: "right"}[j.Right], map[bool]string{true: "place"}[j.Place], map[bool]string{true: "kind"}[j.Kind], "wrong")
		if err != nil {
			got = err.Error()
		}
		assert.Equal(t, c.want, got, "%s: %s", c.fault, c.answer)
	}
}

func faultsOf(all []Case) (faults []string) {
	for _, c := range all {
		faults = append(faults, strings.Join(c.Fault[:2], " "))
	}
	return faults
}

func TestASeedGivesTheSameGeneratedCaseEverywhere(t *testing.T) {
	reversed := topology("api-1->mail", "api-2->db", "api-1->db", "web->api-2", "web->api-1", "client->tls", "cron->db")
	first := map[string]bool{}
	for seed := range uint64(20) {
		order := faultsOf(Order(Generate("shop", seed, shop), "", seed))
		require.Equal(t, order, faultsOf(Order(Generate("shop", seed, reversed), "", seed)), "the users' requests do not reach cron")
		first[order[0]] = true
	}
	require.Greater(t, len(first), 8)
	for level, want := range map[Level]string{Easy: `^(kill|pause) `, Medium: ` web->api-\d$`, Hard: ` api-\d->(db|mail)$`} {
		faults := faultsOf(Order(Generate("shop", 1, shop), level, 1))
		require.NotEmpty(t, faults)
		for _, f := range faults {
			assert.Regexp(t, want, f)
		}
	}
}

func TestCasesThatAMachineCannotRunAreLeftOut(t *testing.T) {
	works := wire.Capability{Mechanism: "nftables"}
	everything := []string{"kill a", "pause a", "clock a --offset 1h", "io a --delay 1s", "cut a->b", "cut a->b --first 3", "delay a->b --delay 1s", "reset a->b"}
	for _, c := range []struct {
		Machine
		not []string
	}{
		{Machine{Arch: "x86_64"}, nil},
		{Machine{Arch: "aarch64"}, everything[2:4]},
		{Machine{Arch: "amd64", Rootless: true, CgroupVersion: "1"}, everything[1:2]},
		{Machine{engine.Info{Arch: "amd64"}, &wire.Capabilities{Cut: works, Loss: works}}, everything[5:]},
	} {
		for _, words := range everything {
			runs := !slices.Contains(c.not, words)
			assert.Equal(t, runs, c.Runs(Case{Fault: strings.Fields(words)}), words)
			assert.Equal(t, runs, c.Runs(Case{Fault: []string{"kill", "a"}, Decoy: strings.Fields(words)}), words)
		}
	}
}

func TestTheReleasedHardCasesKeepTheirPoints(t *testing.T) {
	all, err := Catalogue()
	require.NoError(t, err)
	for _, seed := range []uint64{4, 6, 12, 16, 19, 26, 30, 31, 34, 42, 46, 48, 50, 52, 55, 64, 65, 66, 71, 72} {
		c := Order(all, "", seed)[0]
		assert.Equal(t, seed, c.Seed)
		assert.Equal(t, 8, c.Exercise().Worth(), "incident %d", seed)
	}
}
