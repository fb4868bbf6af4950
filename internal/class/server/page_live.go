package server

import (
	"context"
	"fmt"
	"net/http"
	"time"
)

const (
	liveInterval = time.Second // minimum time between two events
	heartbeat    = 15 * time.Second
)

// watch notifies a script when the class has changed; the pages poll instead. It sends server-sent events: "board" with
// a new version, and "still" regularly, so that proxies keep the connection. allowed is asked again before each event,
// because the ticket may have expired.
func (s *Server) watch(allowed func(*http.Request) bool) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if !allowed(r) {
			s.fail(w, http.StatusUnauthorized, "log in first")
			return
		}
		select {
		case s.watchers <- struct{}{}:
			defer func() { <-s.watchers }()
		default:
			s.fail(w, http.StatusServiceUnavailable, "too many open streams")
			return
		}
		flow := http.NewResponseController(w)
		_ = flow.SetReadDeadline(time.Time{}) // the request has been read; its deadline must not end the response
		w.Header().Set("Content-Type", "text/event-stream")
		w.Header().Set("X-Accel-Buffering", "no") // nginx sends each event at once
		beat := time.NewTicker(heartbeat)
		defer beat.Stop()
		told := uint64(0)
		for {
			version, changed := s.live.state()
			text := ": keep-alive\nevent: still\ndata: " + fmt.Sprint(version) + "\n\n"
			if version != told {
				text, told = fmt.Sprintf("event: board\ndata: %d\n\n", version), version
			}
			_ = flow.SetWriteDeadline(time.Now().Add(answerTimeout)) // connection deadline, by the real clock
			if _, err := fmt.Fprint(w, text); err != nil || flow.Flush() != nil {
				return
			}
			if !s.pause(r.Context(), liveInterval) {
				return
			}
			select {
			case <-changed:
			case <-beat.C:
			case <-r.Context().Done():
				return
			case <-s.live.ended:
				return
			}
			if !allowed(r) {
				return
			}
		}
	}
}

func (s *Server) pause(ctx context.Context, long time.Duration) bool {
	timer := time.NewTimer(long)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
	case <-s.live.ended:
	}
	return false
}
