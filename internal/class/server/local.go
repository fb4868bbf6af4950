package server

import (
	"net/http"
	"slices"
	"strings"
)

// localAddress is the address in the audit log for the requests of a Local server.
const localAddress = "local"

// local adapts the web server to one command of the instructor. It calls follow only if a request needs the students'
// work. One that reads marks waits for the missing judgements, which can take longer than a request may.
func (s *Server) local(web *http.Server, follow func()) {
	web.ReadHeaderTimeout = 0 // the client is this process, so a timeout would only punish a suspended command
	web.IdleTimeout = 0
	web.ReadTimeout = 0
	web.WriteTimeout = 0
	web.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.RemoteAddr = localAddress
		if !hasPart(r, "/api/assignments", "/api/backup", "/api/overview", "/labs/") {
			follow()
			if s.live.wait(r.Context()) != nil {
				return
			}
			if !hasPart(r, "/api/class", "/submissions/") {
				s.catchUp(r.Context())
				s.awaitJudgements(r.Context())
			}
		}
		s.handler.ServeHTTP(w, r)
	})
}

// hasPart reports whether the path of a request contains one of some parts.
func hasPart(r *http.Request, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(r.URL.Path, part) })
}
