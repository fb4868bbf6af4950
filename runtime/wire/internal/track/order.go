package track

import (
	"encoding/binary"

	"github.com/gopacket/gopacket"
	"github.com/gopacket/gopacket/layers"
	"github.com/gopacket/gopacket/tcpassembly"
)

// The limits of the data that waits for an earlier segment, in pages of about 2 kB.
const (
	maxPagesPerHole = 1024
	maxPages        = 4096
)

// half is one direction of a connection.
type half struct {
	next     uint32 // the sequence number of the first byte that was not read yet
	highest  uint32 // and that after the last byte that was seen
	started  bool   // whether they are set
	finished bool   // whether there was a FIN, at highest
	hole     *hole  // nil while the segments are in order
}

// after reports whether sequence number a comes after b.
func after(a, b uint32) bool { return int32(a-b) > 0 }

func (h *half) start(sequence uint32) {
	if !h.started {
		h.next, h.highest, h.started = sequence, sequence, true
	}
}

// closed reports whether all data up to a FIN was read.
func (h *half) closed() bool { return h.finished && !after(h.highest, h.next) }

// hole is a stream of the assembler. It exists from a segment that comes too early until all earlier ones have arrived.
type hole struct {
	id      gopacket.Flow
	half    *half
	read    func(data []byte)
	skipped bool // the assembler ran out of memory and left out some data
}

func (h *hole) Reassembled(pieces []tcpassembly.Reassembly) {
	for _, piece := range pieces {
		h.half.next += uint32(piece.Skip + len(piece.Bytes))
		if h.skipped = h.skipped || piece.Skip != 0; !h.skipped && len(piece.Bytes) > 0 {
			h.read(piece.Bytes)
		}
	}
}

func (*hole) ReassemblyComplete() {}

// holes gives the assembler its streams.
type holes struct {
	count  uint64
	newest *hole
}

func (h *holes) New(_, _ gopacket.Flow) tcpassembly.Stream { return h.newest }

// reorder takes a segment that is not the next one, or that may fill a hole. It calls read with the data that is in
// order now, and reports whether it has left out nothing.
func (t *Tracker) reorder(h *half, sequence uint32, data []byte, read func([]byte)) bool {
	if t.assembler == nil {
		t.assembler = tcpassembly.NewAssembler(tcpassembly.NewStreamPool(&t.holes))
		t.assembler.MaxBufferedPagesPerConnection, t.assembler.MaxBufferedPagesTotal = maxPagesPerHole, maxPages
	}
	if h.hole == nil {
		t.holes.count++
		id := gopacket.NewFlow(layers.EndpointIPv6, binary.BigEndian.AppendUint64(nil, t.holes.count), nil)
		h.hole = &hole{id: id, half: h, read: read}
		t.holes.newest = h.hole
		t.assembler.AssembleWithTimestamp(id, &layers.TCP{SYN: true, Seq: h.next - 1}, t.now)
	}
	t.assembler.AssembleWithTimestamp(h.hole.id, &layers.TCP{Seq: sequence, Payload: data}, t.now)
	complete := !h.hole.skipped
	if !complete || !after(h.highest, h.next) {
		t.skip(h)
	}
	return complete
}

// skip continues after the last byte that was seen, and frees the data that waits.
func (t *Tracker) skip(h *half) {
	if h.hole != nil {
		h.hole.skipped = true
		t.assembler.AssembleWithTimestamp(h.hole.id, &layers.TCP{RST: true, Seq: h.next}, t.now)
	}
	h.next, h.hole = h.highest, nil
}
