//go:build linux

package netem

import (
	"encoding/binary"
	"errors"
	"math"
	"time"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// settings are the settings of netem that effects need. They are comparable.
type settings struct {
	delay, jitter time.Duration
	normal        bool    // otherwise the jitter is uniform
	pass          float64 // share of packets that are not delayed
	rate          int64   // bits per second; 0 means unlimited
}

// inOrder is a rate that causes no noticeable delay. If a rate is set, netem keeps the order of packets.
const inOrder = 100_000_000_000

// errMixed means that a single netem cannot implement the effect.
var errMixed = errors.New("netem cannot combine these delays, jitters and reorderings")

// settingsOf translates the delays of an effect.
func settingsOf(e wire.Effect) (settings, error) {
	s := settings{rate: e.Rate}
	if len(e.Reorders) > 0 {
		// netem delays the packets that it does not send immediately.
		if len(e.Reorders) > 1 || len(e.Delays) > 0 || e.Rate > 0 {
			return s, errMixed
		}
		hold := e.Reorders[0]
		return settings{delay: hold.Delay, jitter: hold.Jitter, normal: hold.Distribution == wire.Normal, pass: 1 - hold.Probability}, nil
	}
	var squares float64
	for _, hold := range e.Delays {
		s.delay += hold.Delay
		if hold.Jitter == 0 {
			continue
		}
		normal := hold.Distribution == wire.Normal
		if s.jitter > 0 && !(normal && s.normal) { // a sum of normal distributions is normal
			return s, errMixed
		}
		squares += float64(hold.Jitter) * float64(hold.Jitter)
		s.jitter, s.normal = time.Duration(math.Sqrt(squares)), normal
	}
	if s.jitter > 0 && s.rate == 0 {
		s.rate = inOrder
	}
	return s, nil
}

// The attributes of netem: linux/pkt_sched.h.
const (
	attributeDistribution = 2
	attributeReorder      = 3
	attributeRate         = 6
	attributeRate64       = 8
	attributeLatency64    = 10
	attributeJitter64     = 11
)

const (
	limit     = 10_000 // waiting packets
	tickShift = 6      // a tick of the kernel is 64 ns
	tableSize = 4096
	scale     = 8192 // the value in a distribution that stands for one jitter
)

// options encodes the settings for the kernel: struct tc_netem_qopt, followed by attributes.
func (s settings) options() []byte {
	native := binary.NativeEndian
	ticks := func(d time.Duration) uint32 { return uint32(min(int64(d)>>tickShift, math.MaxUint32)) }
	gap := uint32(0)
	if s.pass > 0 {
		gap = 1
	}
	var raw []byte
	for _, word := range []uint32{ticks(s.delay), limit, 0, gap, 0, ticks(s.jitter)} {
		raw = native.AppendUint32(raw, word)
	}
	add := func(kind uint16, data []byte) { raw = append(raw, nl.NewRtAttr(int(kind), data).Serialize()...) }
	add(attributeLatency64, native.AppendUint64(nil, uint64(s.delay)))
	add(attributeJitter64, native.AppendUint64(nil, uint64(s.jitter)))
	if s.pass > 0 {
		add(attributeReorder, native.AppendUint32(native.AppendUint32(nil, uint32(s.pass*math.MaxUint32)), 0))
	}
	if s.rate > 0 {
		bytes := uint64(s.rate) / 8
		if bytes > math.MaxUint32 {
			add(attributeRate64, native.AppendUint64(nil, bytes))
		}
		rate := native.AppendUint32(nil, uint32(min(bytes, math.MaxUint32)))
		add(attributeRate, append(rate, make([]byte, 12)...)) // no overhead and no cells
	}
	if s.normal && s.jitter > 0 {
		add(attributeDistribution, normalTable())
	}
	return raw
}

// normalTable is the normal distribution, limited to three standard deviations, as values at equal steps of
// probability. netem picks one of them at random. Without a table, netem's jitter is uniform.
func normalTable() []byte {
	const most = 3
	cut := math.Erf(most / math.Sqrt2)
	table := make([]byte, 0, 2*tableSize)
	for i := range tableSize {
		p := (2*(float64(i)+0.5)/tableSize - 1) * cut
		table = binary.NativeEndian.AppendUint16(table, uint16(int16(math.Round(scale*math.Sqrt2*math.Erfinv(p)))))
	}
	return table
}

// put installs netem with these settings on a device.
func (s settings) put(device netlink.Link) error {
	request := nl.NewNetlinkRequest(unix.RTM_NEWQDISC, unix.NLM_F_CREATE|unix.NLM_F_REPLACE|unix.NLM_F_ACK)
	request.AddData(&nl.TcMsg{
		Family: nl.FAMILY_ALL, Ifindex: int32(device.Attrs().Index), Handle: netlink.MakeHandle(1, 0), Parent: netlink.HANDLE_ROOT,
	})
	request.AddData(nl.NewRtAttr(nl.TCA_KIND, nl.ZeroTerminated("netem")))
	request.AddData(nl.NewRtAttr(nl.TCA_OPTIONS, s.options()))
	_, err := request.Execute(unix.NETLINK_ROUTE, 0)
	return err
}
