package doctor

import (
	"errors"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Wire returns the checks for links: what the engine's kernel offers to count and break them, as a wire helper found it. err is the
// reason why no helper could be asked. Labs run without any of it, so no result is worse than a warning.
func Wire(offers wire.Capabilities, err error) []Result {
	if err == nil && offers.Counters.Why == diagnosis.Rootless {
		err = hint.Wrap(errors.New(diagnosis.Rootless), diagnosis.RootlessAdvice)
	}
	if err != nil {
		text := fmt.Sprintf("labs run without link faults and link figures: %v", err)
		return []Result{{"links", Warning, text, NextStep(err)}}
	}
	const (
		tables  = "use an engine whose kernel has nftables (Linux 5.12 or later, CONFIG_NF_TABLES)"
		queues  = "use an engine whose kernel has CONFIG_NFT_QUEUE or CONFIG_NET_SCH_NETEM"
		bridges = "run `sudo modprobe br_netfilter` on the engine's machine"
		packets = "use an engine that grants the capability NET_RAW and whose kernel has CONFIG_PACKET"
		proxies = "use a container engine whose kernel has CONFIG_NFT_QUEUE and CONFIG_NFT_DUP_IPV4"
	)
	var results []Result
	selinux := offers.SELinux
	for _, part := range []struct {
		check string
		by    wire.Capability
		lost  string
		next  string
	}{
		{"link figures", offers.Counters, "links are not counted", tables},
		{"cut and partition", offers.Cut, "links cannot be cut", tables},
		{"loss", offers.Loss, "links cannot lose packets", tables},
		{"delay and rate", offers.Delay, "links cannot be slowed down (delay, jitter, rate, reorder)", queues},
		{"reset", offers.Reset, "connections cannot be reset", queues},
		{"duplicate", offers.Duplicate, "links cannot duplicate packets", bridges},
		{"requests", offers.Requests, "links show bytes, but no requests", packets},
		{"request faults", offers.Proxy, "single requests cannot be broken", proxies},
	} {
		if part.by.Available() {
			results = append(results, Result{part.check, OK, strings.TrimSuffix(part.by.Mechanism+"; "+part.by.Why, "; "), ""})
			continue
		}
		next := diagnosis.KernelAdvice(selinux, part.next)
		selinux = false // once is enough
		results = append(results, Result{part.check, Warning, fmt.Sprintf("%s: %s", part.lost, part.by.Why), next})
	}
	return results
}
