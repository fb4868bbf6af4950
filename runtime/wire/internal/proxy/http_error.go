package proxy

import (
	"cmp"
	"encoding/json"
	"net/http"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// errorStatus returns the HTTP status of an error.
func (h *hit) errorStatus() int {
	if status, err := strconv.Atoi(h.fault.Status); err == nil {
		return status
	}
	return http.StatusServiceUnavailable
}

// errorPages are the default bodies of errors, by their media types. Some clients free a connection by themselves only
// if there is no body, so an empty error would hide their leaks.
var errorPages = map[string]string{
	protocol.JSON: `{"error":"injected by ddsctl"}`,
	protocol.HTML: "<!doctype html><title>Error</title><h1>injected by ddsctl</h1>",
	protocol.XML:  "<error>injected by ddsctl</error>",
	protocol.Text: "injected by ddsctl",
}

// errorBody returns the body of an error for a request, and its type.
func (h *hit) errorBody(q request) (body, contentType string) {
	switch status := h.errorStatus(); {
	case !hasBody(status):
		return "", protocol.Text
	case h.fault.Body == "" && status >= http.StatusBadRequest:
		contentType = h.connection.healthyType(q)
		return errorPages[contentType], contentType
	case json.Valid([]byte(h.fault.Body)):
		return h.fault.Body, protocol.JSON
	}
	return h.fault.Body, "text/plain; charset=utf-8"
}

// healthyType returns the media type that the response to a request would have had, as far as that is known.
func (c *Connection) healthyType(q request) string {
	var usual string
	if c.UsualType != nil {
		method, path, _ := strings.Cut(q.operation, " ")
		usual = c.UsualType(protocol.HTTPOperation(method, path))
	}
	latest, _ := c.latestType.Load().(string)
	return cmp.Or(usual, q.accepts, latest, protocol.JSON)
}
