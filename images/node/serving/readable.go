package serving

import (
	"bytes"
	"fmt"
	"net/http"
	"strings"
)

// suffix is added to a path to get its JSON response as text.
const suffix = ".txt"

// readable answers a request for PATH.txt with the JSON response of PATH as text for people. A path that the handler itself knows
// stays as it is.
func readable(handler http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		path, ok := strings.CutSuffix(r.URL.Path, suffix)
		if !ok {
			handler.ServeHTTP(w, r)
			return
		}
		own := newResponse()
		if handler.ServeHTTP(own, r); own.code != http.StatusNotFound {
			own.send(w)
			return
		}
		plain := r.Clone(r.Context())
		plain.URL.Path, plain.URL.RawPath = path, ""
		asked := newResponse()
		handler.ServeHTTP(asked, plain)
		data := asked.body.Bytes()
		if strings.Contains(asked.header.Get("Content-Type"), "ndjson") { // one value on each line
			data = fmt.Appendf(nil, "[%s]", bytes.ReplaceAll(bytes.TrimSpace(data), []byte("\n"), []byte(",")))
		}
		if text, err := Text(data); err == nil {
			asked.body.Reset()
			asked.body.WriteString(text)
			asked.header.Set("Content-Type", "text/plain; charset=utf-8")
			asked.header.Del("Content-Length")
		}
		asked.send(w)
	})
}

// response holds a response until it is known whether and how it is sent.
type response struct {
	header http.Header
	code   int
	body   bytes.Buffer
}

func newResponse() *response { return &response{header: http.Header{}, code: http.StatusOK} }

func (r *response) Header() http.Header         { return r.header }
func (r *response) WriteHeader(code int)        { r.code = code }
func (r *response) Write(b []byte) (int, error) { return r.body.Write(b) }

func (r *response) send(w http.ResponseWriter) {
	for key, values := range r.header {
		w.Header()[key] = values
	}
	w.WriteHeader(r.code)
	_, _ = w.Write(r.body.Bytes())
}
