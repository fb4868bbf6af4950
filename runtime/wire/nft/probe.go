//go:build linux

package nft

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
)

// Found is what the kernel offers.
type Found struct {
	Place     Place  // where rules can see a lab's packets
	WhyPlace  string // why nowhere, or why not in a better place
	WhyBridge string // why there can be no rules in the bridge family, "" if there can

	Means    Means
	WhyMeans string // why none, or why not a better one
	Twice    bool   // packets can be duplicated
	WhyTwice string

	refused refusal
}

// Probe finds out what the kernel offers. It tries each feature by itself, with a rule that no packet meets, in a table that is gone
// when Probe returns.
//
// Most of these rules are in chains without a hook: when a chain leaves a hook, the kernel drops the packets that wait in its queues,
// also those of other labs. Only iptables' target in the bridge needs a hook, and is tried last.
func Probe() Found { return probe(refusedByEnvironment()) }

func probe(refused refusal) Found {
	found := Found{refused: refused}
	if err := attempt(refused, Bridge, chance(1), nil); err == nil {
		found.Place = InBridge
	} else if errors.Is(err, unix.EPERM) && diagnosis.InUserNamespace() {
		found.WhyBridge, found.WhyPlace = diagnosis.Rootless, diagnosis.Rootless
	} else {
		found.WhyBridge = "no nftables rules in the bridge family: " + reason(err)
		found.probeRouting()
	}
	return found.complete()
}

// complete adds what the kernel offers in the place that was found.
func (f *Found) complete() Found {
	if f.Place == NoPlace {
		f.WhyMeans, f.WhyTwice = f.WhyPlace, f.WhyPlace
	} else {
		f.probeMeans()
		f.probeTwice()
	}
	return *f
}

// probeRouting looks for the place InRouting. Nothing else works on a kernel without the bridge family, so it loads the module that
// this place needs. Docker did so itself before version 28.
func (f *Found) probeRouting() {
	f.WhyPlace = f.WhyBridge
	if bridgedSeen() != "" {
		loadBridgeCalls(f.refused)
	}
	if why := bridgedSeen(); why != "" {
		f.WhyPlace += "; no rules for bridged packets in the families ip and ip6: " + why
	} else if err := attempt(f.refused, IP4, chance(1), nil); err != nil {
		f.WhyPlace += "; no nftables rules in the family ip: " + reason(err)
	} else {
		f.Place = InRouting
	}
}

func (f *Found) probeMeans() {
	type try struct {
		means Means
		layer Layer
		hook  *Hook
	}
	tries := []try{{Native, Bridge, nil}, {Routed, IP4, nil}, {Compat, Bridge, &Hook{Point: "prerouting", Priority: bridgePriority}}}
	if f.Place != InBridge {
		tries = []try{{Native, IP4, nil}, {Routed, IP4, nil}}
	}
	var refused []string
	for _, t := range tries {
		var err error
		if why := bridgedSeen(); t.means == Routed && why != "" && f.Place != AmongPods {
			err = errors.New(why)
		} else {
			err = attempt(f.refused, t.layer, Queue{Means: t.means}.hand(), t.hook)
		}
		if err == nil {
			f.Means = t.means
			break
		}
		refused = append(refused, fmt.Sprintf("%s: %s", t.means, reason(err)))
	}
	f.WhyMeans = strings.Join(refused, "; ")
}

// Err returns an error if rules can see a lab's packets nowhere.
func (f Found) Err() error {
	if f.Place != NoPlace || f.WhyPlace == "" {
		return nil
	}
	if f.WhyPlace == diagnosis.Rootless {
		return hint.Wrap(errors.New("links cannot be counted or broken: "+f.WhyPlace), diagnosis.RootlessAdvice)
	}
	const needs = "the wire needs Linux 5.12 or later with nftables (CONFIG_NF_TABLES)"
	return hint.Wrap(errors.New("the engine's kernel cannot count or break links: "+f.WhyPlace),
		"%s", diagnosis.KernelAdvice(diagnosis.UnderSELinux(), needs))
}

// Refresh looks again for duplication if br_netfilter was missing: it may have been loaded since.
func (f *Found) Refresh() {
	if f.WhyTwice == notLoaded && bridgedSeen() == "" {
		f.probeTwice()
	}
}

func (f *Found) probeTwice() {
	f.WhyTwice = bridgedSeen()
	if f.WhyTwice == "" || f.Place == AmongPods {
		f.WhyTwice = ""
		if err := attempt(f.refused, IP4, twice(family{}.saddr()), nil); err != nil {
			f.WhyTwice = "nft dup: " + reason(err)
		}
	}
	f.Twice = f.WhyTwice == ""
}

// reason returns the kernel's error if there is one.
func reason(err error) string {
	if errno, ok := errors.AsType[unix.Errno](err); ok {
		return "refused (" + unix.ErrnoName(errno) + ")"
	}
	return err.Error()
}

// attempt adds a rule with the statement to a table that exists only until it returns.
func attempt(refused refusal, layer Layer, what Statement, hook *Hook) error {
	table, err := open(fmt.Sprintf("ddsctl-probe-%d-%x", os.Getpid(), rand.Uint64()), layer, refused)
	if err != nil {
		return err
	}
	defer table.Close()
	return table.Apply(Ruleset{Chains: []Chain{{
		Name: "probe", Layer: layer, Hook: hook, Rules: []Rule{{isMark(copyMark), what}},
	}}})
}
