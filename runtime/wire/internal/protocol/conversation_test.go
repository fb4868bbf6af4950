package protocol

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// secret is planted in keys, values, headers, queries and bodies. Nothing that a Parser reports may contain it.
const secret = "hunter"

// packet is what one side sends at once.
type packet struct {
	fromClient bool
	data       string
}

func client(parts ...string) packet { return packet{true, strings.Join(parts, "")} }
func server(parts ...string) packet { return packet{false, strings.Join(parts, "")} }

// conversation is a test case. want has a line for each call of the Observer, as transcript writes it.
type conversation struct {
	name    string
	packets []packet
	want    []string
}

// transcript is an Observer that writes lines such as these:
//
//	> GET /pages/{id}
//	> /etcdserverpb.Watch/Watch (grpc) blocking trace=4bf9...
//	< GET /pages/{id}: 503 failed
//	orders/0 publishes 3 end=7
type transcript struct {
	t     testing.TB
	lines []string
	open  map[uint64]string
}

func newTranscript(t testing.TB) *transcript { return &transcript{t: t, open: map[uint64]string{}} }

func wordIf(condition bool, word string) string {
	if condition {
		return " " + word
	}
	return ""
}

func (o *transcript) Request(id uint64, r Request) {
	if _, ok := o.open[id]; ok {
		o.t.Fatalf("request %d is already open", id)
	}
	require.NotContains(o.t, strings.ToLower(fmt.Sprint(r.Name, r.Later)), secret)
	o.open[id] = r.Operation
	o.lines = append(o.lines, "> "+r.Operation+wordIf(r.Protocol != "", "("+r.Protocol+")")+
		wordIf(r.Auxiliary, "auxiliary")+wordIf(r.Blocking, "blocking")+
		wordIf(r.Limit > 0, "limit="+r.Limit.String())+wordIf(r.Trace != "", "trace="+r.Trace))
}

// Begun writes no line, because it depends on where the packets end.
func (o *transcript) Begun(id uint64, _ Response, _ Rest) {
	if _, ok := o.open[id]; !ok {
		o.t.Fatalf("request %d is not open", id)
	}
}

func (o *transcript) Response(id uint64, r Response) {
	operation, ok := o.open[id]
	if !ok {
		o.t.Fatalf("request %d is not open", id)
	}
	delete(o.open, id)
	o.lines = append(o.lines, "< "+operation+": "+r.Status+wordIf(r.Failed, "failed")+wordIf(r.Blocking, "blocking"))
}

func (o *transcript) Messages(m Messages) {
	line := fmt.Sprintf("%s/%d%s%s %d", m.Topic, m.Partition,
		wordIf(m.Publishes, "publishes"), wordIf(!m.Publishes, "receives"), m.Count)
	for i, offset := range []*int64{m.End, m.Fetched, m.Committed} {
		if offset != nil {
			line += fmt.Sprintf(" %s=%d", []string{"end", "fetched", "committed"}[i], *offset)
		}
	}
	o.lines = append(o.lines, line)
}

// feed passes the packets to a Parser in pieces of the given sizes. It overwrites each piece afterwards, as the capture does.
func feed(p Parser, packets []packet, size func() int) error {
	for _, packet := range packets {
		read := p.Server
		if packet.fromClient {
			read = p.Client
		}
		for data := []byte(packet.data); len(data) > 0; {
			n := min(size(), len(data))
			if err := read(data[:n:n]); err != nil {
				return err
			}
			clear(data[:n])
			data = data[n:]
		}
	}
	return nil
}

func whole() int { return 1 << 30 }

// transcribe returns what a Parser reports. It checks that this is the same for whole packets, single bytes and random
// pieces, that it contains no secret, and that no other protocol claims any of the packets.
func transcribe(t *testing.T, p Protocol, packets []packet) []string {
	t.Helper()
	for _, packet := range packets {
		for _, other := range All() {
			if other.Name != p.Name {
				require.False(t, claims(other, packet), "%s claims %q", other.Name, packet.data)
			}
		}
	}
	first := newTranscript(t)
	require.NoError(t, feed(p.New(first), packets, whole), "after %q", first.lines)
	require.NotContains(t, strings.ToLower(strings.Join(first.lines, "\n")), secret)
	random := rand.New(rand.NewPCG(1, 2))
	for _, limit := range []int{1, 3, 10, 50, 1500} {
		again := newTranscript(t)
		require.NoError(t, feed(p.New(again), packets, func() int { return 1 + random.IntN(limit) }))
		require.Equal(t, first.lines, again.lines, "in pieces of up to %d bytes", limit)
	}
	return first.lines
}

func claims(p Protocol, first packet) bool {
	if first.fromClient {
		return p.Starts([]byte(first.data))
	}
	return p.Greets != nil && p.Greets([]byte(first.data))
}

// checkConversations checks that the protocol recognizes each conversation by its first packet, and what it reports.
func checkConversations(t *testing.T, p Protocol, conversations []conversation) {
	for _, c := range conversations {
		t.Run(c.name, func(t *testing.T) {
			require.True(t, claims(p, c.packets[0]), "the first packet is not recognized")
			require.Equal(t, c.want, transcribe(t, p, c.packets))
		})
	}
}

// maxRetained is the memory that a Parser may hold, whatever it reads.
const maxRetained = 512 << 10

// fuzzParser checks that no input makes a Parser panic, break the Observer's rules, or keep much memory. An input is a
// list of packets, each after two bytes with its direction and length.
func fuzzParser(f *testing.F, p Protocol, seeds []conversation) {
	for _, c := range seeds {
		var input []byte
		for _, packet := range c.packets {
			for part := range slices.Chunk([]byte(packet.data), 1<<14) {
				header := uint16(len(part)) << 1
				if packet.fromClient {
					header++
				}
				input = append(binary.BigEndian.AppendUint16(input, header), part...)
			}
		}
		f.Add(input[:min(len(input), 4096)])
	}
	f.Fuzz(func(t *testing.T, input []byte) {
		parser := p.New(newTranscript(t))
		for len(input) > 2 {
			header := binary.BigEndian.Uint16(input)
			end := min(len(input), 2+int(header>>1))
			next := packet{header&1 == 1, string(input[2:end])}
			input = input[end:]
			claims(p, next)
			if feed(parser, []packet{next}, whole) != nil {
				parser = p.New(newTranscript(t))
			}
		}
		require.Less(t, retained(reflect.ValueOf(parser), map[uintptr]bool{}), maxRetained)
	})
}

// retained estimates the bytes that a value refers to, without its Observer.
func retained(v reflect.Value, seen map[uintptr]bool) (size int) {
	switch v.Kind() {
	case reflect.String:
		return v.Len()
	case reflect.Interface:
		if v.Type() != reflect.TypeFor[Observer]() {
			return retained(v.Elem(), seen)
		}
	case reflect.Pointer:
		if !v.IsNil() && !seen[v.Pointer()] {
			seen[v.Pointer()] = true
			return int(v.Type().Elem().Size()) + retained(v.Elem(), seen)
		}
	case reflect.Struct:
		for _, field := range v.Fields() {
			size += retained(field, seen)
		}
	case reflect.Slice:
		size = v.Cap() * int(v.Type().Elem().Size())
		for i := 0; i < v.Len() && v.Type().Elem().Kind() != reflect.Uint8; i++ {
			size += retained(v.Index(i), seen)
		}
	case reflect.Map:
		for key, value := range v.Seq2() {
			size += int(key.Type().Size()+value.Type().Size()) + retained(key, seen) + retained(value, seen)
		}
	}
	return size
}
