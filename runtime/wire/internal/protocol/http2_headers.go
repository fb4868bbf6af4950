package protocol

import (
	"cmp"
	"strings"

	"golang.org/x/net/http2/hpack"
)

const (
	defaultTableSize = 4096
	maxTableSize     = 16 << 10
	maxFieldSize     = 16 << 10
)

// headerBlock contains what a block of HTTP/2 headers says about an exchange. Texts are empty if they are absent or unknown.
type headerBlock struct {
	request, wantsStream             bool
	method, path, contentType, trace string
	status, grpcStatus, key          string
	unknown                          [4]hpack.HeaderField // the first fields whose names are unknown
	unknowns                         int                  // how many of those are set
}

// headerDecoder decodes the header blocks of one direction.
//
// HPACK refers to earlier fields by their distance from the newest entry of a table. If the connection was already
// open, the table starts full of stand-ins. None is larger than a real entry, so every entry that the sender still has
// is at the same distance here: a field is either decoded correctly, or has the name of a stand-in.
type headerDecoder struct {
	decoder *hpack.Decoder
	headerBlock
}

// standIns is a header block that fills a table with entries whose names are single bytes beyond ASCII.
var standIns = func() (block []byte) {
	for i := range defaultTableSize / (hpack.HeaderField{Name: "x"}).Size() {
		block = append(block, 0x40, 1, 0x80+byte(i), 0) // a new entry, its name, and an empty value
	}
	return block
}()

func (d *headerDecoder) begin(joined bool) {
	if d.decoder == nil {
		d.decoder = hpack.NewDecoder(defaultTableSize, d.field)
		d.decoder.SetAllowedMaxDynamicTableSize(maxTableSize)
		d.decoder.SetMaxStringLength(maxFieldSize)
		if joined {
			_, _ = d.decoder.DecodeFull(standIns) // the block is valid
		}
	}
	d.headerBlock = headerBlock{}
}

func (d *headerDecoder) field(f hpack.HeaderField) {
	switch f.Name {
	case ":method":
		d.request, d.method = true, f.Value
	case ":path":
		d.request, d.path = true, f.Value[:min(len(f.Value), maxHTTPLine)]
	case ":scheme":
		d.request = true
	case ":status":
		d.status = f.Value
	case "content-type":
		d.contentType = f.Value
	case "grpc-status":
		d.grpcStatus = f.Value
	case "accept":
		d.wantsStream = asksForStream([]byte(f.Name), []byte(f.Value))
	default:
		d.key = cmp.Or(d.key, idempotencyKey([]byte(f.Name), []byte(f.Value)))
		if len(f.Name) == 1 && f.Name[0] >= 0x80 && d.unknowns < len(d.unknown) {
			d.unknown[d.unknowns] = f
			d.unknowns++
		} else if len(f.Name) <= 16 && len(f.Value) <= 128 {
			d.trace = cmp.Or(d.trace, traceID([]byte(f.Name), []byte(f.Value)))
		}
	}
}

// isGRPC reports whether the content type is gRPC's. gRPC-Web has its status in the body, and counts as HTTP.
func (b *headerBlock) isGRPC() bool {
	return b.contentType == "application/grpc" || strings.HasPrefix(b.contentType, "application/grpc+")
}
