package protocol

import (
	"bytes"
	"hash/maphash"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// This file contains what all versions of HTTP share.

// httpStatuses contains the numbers below 1000 as text, so that a response needs no allocation.
var httpStatuses = func() (texts [1000]string) {
	for status := range texts {
		texts[status] = strconv.Itoa(status)
	}
	return texts
}()

// httpStatus parses a status code.
func httpStatus(text []byte) (int, bool) {
	status, ok := decimal(text)
	return int(status), ok && len(text) == 3 && status >= 100
}

func httpResponse(status int, mediaType string) Response {
	failed := status >= 500 || status == http.StatusRequestTimeout || status == http.StatusTooManyRequests
	return Response{Status: httpStatuses[status], Failed: failed, Type: mediaType}
}

func isMethod(text []byte) bool {
	return len(text) >= 3 && len(text) <= 16 && consistsOf(text, isUpper)
}

// appendOperation appends the method and the template of the target's path.
func appendOperation(operation, method, target []byte) []byte {
	operation = append(operation, method...)
	if string(method) == http.MethodConnect && !bytes.HasPrefix(target, []byte("/")) {
		return operation
	}
	return appendTemplate(append(operation, ' '), target)
}

// isStream reports whether a content type is that of a response without a foreseeable end.
func isStream(contentType []byte) bool {
	return beginsWith(contentType, "text/event-stream") || beginsWith(contentType, "application/x-ndjson") ||
		beginsWith(contentType, "application/stream+json") || beginsWith(contentType, "multipart/x-mixed-replace")
}

// asksForStream reports whether a request's header accepts only events. Many servers respond with the first one.
func asksForStream(name, value []byte) bool {
	return sameWord(name, "accept") && sameWord(value, "text/event-stream")
}

// longPoll reports whether the query of a request's target asks the server to wait, and for how long if it says so.
func longPoll(target []byte) (blocking bool, limit time.Duration) {
	_, query := cutAt(target, '?')
	for len(query) > 0 {
		var parameter []byte
		parameter, query = cutAt(query, '&')
		switch name, value := cutAt(parameter, '='); {
		case string(name) == "wait": // Consul, etcd and work queues
			limit, _ = time.ParseDuration(string(value))
			return true, max(0, limit+limit/16) // Consul adds up to this much at random
		case string(name) == "transport" && (sameWord(value, "polling") || sameWord(value, "longPolling")):
			return true, 0 // Socket.IO and SignalR
		}
	}
	return false, 0
}

// traceID returns the ID of the trace that a header names, or "". IDs have 32 digits, so that those of different
// headers can be compared.
func traceID(name, value []byte) string {
	var id []byte
	switch {
	case sameWord(name, "traceparent"):
		_, value = cutAt(value, '-')
		id, _ = cutAt(value, '-')
	case sameWord(name, "b3"), sameWord(name, "x-b3-traceid"):
		id, _ = cutAt(value, '-')
	case sameWord(name, "uber-trace-id"): // its colons may be percent-encoded
		id, _ = cutAt(value, ':')
		id, _ = cutAt(id, '%')
	}
	if len(id) < 8 || len(id) > 32 || !consistsOf(id, isHex) || len(bytes.Trim(id, "0")) == 0 {
		return ""
	}
	return strings.Repeat("0", 32-len(id)) + strings.ToLower(string(id))
}

// The media types that MediaType tells apart.
const (
	JSON = "application/json"
	HTML = "text/html"
	XML  = "application/xml"
	Text = "text/plain"
)

// MediaType returns the kind of the first type in a header Content-Type or Accept, or "" if it allows any.
func MediaType(value []byte) string {
	value, _ = cutAt(value, ',')
	switch {
	case len(value) == 0, value[0] == '*':
		return ""
	case bytes.Contains(value, []byte("json")):
		return JSON
	case bytes.Contains(value, []byte("html")):
		return HTML
	case bytes.Contains(value, []byte("xml")):
		return XML
	}
	return Text
}

// HTTPOperation returns the Request.Operation of an HTTP request.
func HTTPOperation(method, target string) string {
	return string(appendOperation(nil, []byte(method), []byte(target)))
}

// keySeed keeps the hashes of idempotency keys from revealing them.
var keySeed = maphash.MakeSeed()

// idempotencyKey returns a hash of the value of a header such as Idempotency-Key or X-Idempotency-Token, or else "".
func idempotencyKey(name, value []byte) string {
	for word := range bytes.SplitSeq(name, []byte("-")) {
		if len(value) > 0 && (sameWord(word, "idempotency") || sameWord(word, "idempotence")) {
			return strconv.FormatUint(maphash.Bytes(keySeed, value), 16)
		}
	}
	return ""
}
