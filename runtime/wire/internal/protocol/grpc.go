package protocol

import (
	"encoding/binary"
	"slices"
	"strings"

	"golang.org/x/net/http2/hpack"
)

const (
	grpcName = "grpc"
	// grpcPrefixSize is the size of what precedes a message: a flag for compression, and the length.
	grpcPrefixSize = 5
	// Indexes of grpcStatuses.
	grpcCancelled, grpcUnknown = 1, 2
)

var grpcStatuses = strings.Fields(`OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND ALREADY_EXISTS
	PERMISSION_DENIED RESOURCE_EXHAUSTED FAILED_PRECONDITION ABORTED OUT_OF_RANGE UNIMPLEMENTED INTERNAL UNAVAILABLE
	DATA_LOSS UNAUTHENTICATED`)

// GRPCCode returns the number of a gRPC status such as UNAVAILABLE.
func GRPCCode(status string) (code int, ok bool) {
	code = slices.Index(grpcStatuses, status)
	return code, code >= 0
}

// grpcFailures are the statuses that OpenTelemetry counts as errors of a server. The others concern the request.
var grpcFailures = wordSet("UNKNOWN DEADLINE_EXCEEDED UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS")

func grpcResponse(code int64) Response {
	if code >= int64(len(grpcStatuses)) {
		code = grpcUnknown
	}
	return Response{Status: grpcStatuses[code], Failed: grpcFailures[grpcStatuses[code]] != ""}
}

func grpcRequest(method, trace string) Request {
	blocking, _ := grpcWaits(method)
	return Request{Operation: method, Protocol: grpcName, Trace: trace, Blocking: blocking}
}

// grpcMethod returns the service and method in a path, such as etcdserverpb.KV/Range.
func grpcMethod(path string) string {
	name := strings.TrimPrefix(path, "/")
	for _, c := range []byte(name) {
		if !isLetter(c) && !isDigit(c) && c != '.' && c != '_' && c != '/' {
			return unknownOperation
		}
	}
	if strings.Count(name, "/") != 1 || len(name) > 128 {
		return unknownOperation
	}
	return name
}

// grpcStreamVerbs begin the names of streams by convention. Until its first message, only the name shows that a call
// is one.
var grpcStreamVerbs = []string{"Watch", "Subscribe", "Stream", "Streaming", "Listen", "Observe"}

// grpcWaits reports whether a method is known to ask the server to wait, and whether it is a stream without an end.
func grpcWaits(method string) (blocking, endless bool) {
	_, name, _ := strings.Cut(method, "/")
	endless = name == "LeaseKeepAlive" || slices.ContainsFunc(grpcStreamVerbs, func(verb string) bool {
		rest, begins := strings.CutPrefix(name, verb)
		return begins && (rest == "" || isUpper(rest[0]))
	})
	return endless || method == "v3lockpb.Lock/Lock" || method == "v3electionpb.Election/Campaign", endless
}

// grpcMessageSize returns the size, with the prefix, of the message at the start of a DATA frame, or 0.
func grpcMessageSize(r *frameReader) int64 {
	if r.size < grpcPrefixSize || r.start[0] > 1 {
		return 0
	}
	return grpcPrefixSize + int64(binary.BigEndian.Uint32(r.start[1:]))
}

// looksLikeGRPC reports whether a DATA frame contains one message, or is a large frame that begins one.
func looksLikeGRPC(r *frameReader) bool {
	message, frame := grpcMessageSize(r), int64(r.size)
	return message > 0 && message == frame || frame >= 16000 && frame < message && message < 1<<26
}

// grpcOutcomes determines how calls end, also if their grpc-status is among the unknown entries of the header table.
type grpcOutcomes struct {
	// usual is the unknown field that last began the trailers after a message. It is taken for the status OK.
	usual hpack.HeaderField
}

// response returns the result of a call that has ended with the trailers, after a message or without one.
func (g *grpcOutcomes) response(trailers *headerBlock, message bool) Response {
	if code, ok := decimal([]byte(trailers.grpcStatus)); ok {
		return grpcResponse(code)
	}
	unknown := trailers.unknown[:trailers.unknowns]
	for _, field := range unknown { // a status that is new to the connection has an unknown name, but its value
		if code, ok := decimal([]byte(field.Value)); ok && code < int64(len(grpcStatuses)) {
			return grpcResponse(code)
		}
	}
	if message && len(unknown) > 0 {
		g.usual = unknown[0]
	}
	// Only an error or an empty stream ends without a message, and the stream has the usual status.
	if message || slices.Contains(unknown, g.usual) {
		return Response{Status: statusAnswered}
	}
	return Response{Status: "not OK"} // it may be NOT_FOUND as well as INTERNAL
}
