// Package readable offers every JSON response of a service also as text for people: /stats.txt for /stats. No handler
// runs more than once for a request.
package readable

import (
	"bytes"
	"fmt"
	"net/http"
	"strings"
)

const suffix = ".txt"

// router is a handler that can look up its routes, like http.ServeMux.
type router interface {
	Handler(*http.Request) (handler http.Handler, pattern string)
}

// Routes adds the suffix .txt to every route of a service. A route whose path ends with a variable must be registered
// with HandleNamed, because its value may itself end with .txt. A handler that is not a router is returned as it is.
func Routes(service http.Handler) http.Handler {
	routes, ok := service.(router)
	if !ok {
		return service
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if plain, ok := withoutSuffix(routes, r); ok {
			asText(service.ServeHTTP, w, plain)
			return
		}
		service.ServeHTTP(w, r)
	})
}

// withoutSuffix returns the request for the JSON response, if r asks for the text of another route than its own.
func withoutSuffix(routes router, r *http.Request) (plain *http.Request, ok bool) {
	path, ok := strings.CutSuffix(r.URL.Path, suffix)
	if !ok {
		return nil, false
	}
	plain = r.Clone(r.Context())
	plain.URL.Path = path
	plain.URL.RawPath = strings.TrimSuffix(r.URL.RawPath, suffix)
	_, own := routes.Handler(r)
	_, other := routes.Handler(plain)
	return plain, other != "" && other != own && !strings.HasSuffix(own, suffix)
}

// HandleNamed registers a route whose path ends with a variable, such as /joins/{join}. A value with the suffix .txt
// asks for the text, unless exists reports that something has this very name. If exists is nil, nothing has.
func HandleNamed(mux *http.ServeMux, pattern string, handler http.HandlerFunc, exists func(*http.Request) bool) {
	variable := strings.Trim(pattern[strings.LastIndex(pattern, "{"):], "{.}")
	mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		name, text := strings.CutSuffix(r.PathValue(variable), suffix)
		if !text || exists != nil && exists(r) {
			handler(w, r)
			return
		}
		r.SetPathValue(variable, name)
		asText(handler, w, r)
	})
}

// asText runs the handler, and sends its response as text. A response that is not JSON stays as it is.
func asText(handler http.HandlerFunc, w http.ResponseWriter, r *http.Request) {
	held := &response{ResponseWriter: w, code: http.StatusOK}
	handler(held, r)
	body := held.body.Bytes()
	data := body
	if strings.Contains(w.Header().Get("Content-Type"), "ndjson") { // one value on each line
		data = fmt.Appendf(nil, "[%s]", bytes.ReplaceAll(bytes.TrimSpace(data), []byte("\n"), []byte(",")))
	}
	if text, err := Text(data); err == nil {
		body = []byte(text)
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		w.Header().Del("Content-Length")
	}
	w.WriteHeader(held.code)
	_, _ = w.Write(body)
}

// response holds back the status and the body of a response.
type response struct {
	http.ResponseWriter
	code int
	body bytes.Buffer
}

func (r *response) WriteHeader(code int)        { r.code = code }
func (r *response) Write(b []byte) (int, error) { return r.body.Write(b) }
