package join

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/ddsctl/ddsctl/images/node/internal/readable"
	"github.com/ddsctl/ddsctl/images/node/join/barrier"
	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// maxParts limits the number of parts of a join.
const maxParts = 1000

var names = lazyre.New(`^[A-Za-z0-9][A-Za-z0-9._-]{0,99}$`)

// Handler returns the barrier's API.
func (s *Server) Handler() http.Handler {
	registry := prometheus.NewRegistry()
	registry.MustRegister(collector{s})
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", api.Healthy)
	mux.Handle("GET /metrics", promhttp.HandlerFor(registry, promhttp.HandlerOpts{}))
	mux.HandleFunc("GET /stats", func(w http.ResponseWriter, _ *http.Request) { api.Say(w, http.StatusOK, s.Stats()) })
	mux.HandleFunc("PUT /policy", s.servePolicy)
	mux.HandleFunc("GET /settled", s.serveSettled)
	mux.HandleFunc("POST /joins", s.serveBegin)
	mux.HandleFunc("GET /joins", s.serveJoins)
	readable.HandleNamed(mux, "GET /joins/{join}", s.serveJoin, func(r *http.Request) bool {
		_, known := s.barrier.Join(r.PathValue("join"))
		return known
	})
	isPart := func(r *http.Request) bool {
		j, _ := s.barrier.Join(r.PathValue("join"))
		return slices.Contains(j.Needs, r.PathValue("part"))
	}
	readable.HandleNamed(mux, "PUT /joins/{join}/parts/{part}", s.servePart, isPart)
	readable.HandleNamed(mux, "PUT /joins/{join}/failures/{part}", s.serveFailure, isPart)
	return mux
}

// View is a join as the API returns it.
type View struct {
	Join    string            `json:"join"`
	State   barrier.State     `json:"state"`
	Data    string            `json:"data"`
	Parts   map[string]string `json:"parts"`
	Missing []string          `json:"missing"`
	// Seconds is how long the join has waited for its parts. Idle is the total time that parts have waited for others.
	Seconds float64 `json:"seconds"`
	Idle    float64 `json:"idle_seconds"`
	// Told reports whether the next stage has received the join.
	Told bool `json:"told"`
	// Failures has the reason for the latest failure of each part that has had one.
	Failures map[string]string `json:"failures,omitempty"`
	// Retries is the number of failed attempts at the part that a producer has asked for.
	Retries int `json:"retries,omitempty"`
}

func view(j barrier.Join) View {
	now := time.Now()
	until := now
	if !j.Ended.IsZero() {
		until = j.Ended
	}

	v := View{
		Join: j.Name, State: j.State, Data: j.Data, Parts: j.Parts, Missing: j.Missing(), Told: !j.Told.IsZero(),
		Seconds: round(until.Sub(j.Began)), Idle: round(j.Idle(now)), Failures: map[string]string{},
	}
	for part, failure := range j.Failures {
		v.Failures[part] = fmt.Sprintf("(attempt %d) %s", failure.Attempt, failure.Reason)
	}
	return v
}

// round converts milliseconds to seconds.
func round(d time.Duration) float64 { return float64(d.Milliseconds()) / 1000 }

func refuse(w http.ResponseWriter, err error) {
	code := http.StatusInternalServerError
	switch {
	case errors.Is(err, barrier.ErrKnown), errors.Is(err, barrier.ErrLate):
		code = http.StatusConflict
	case errors.Is(err, barrier.ErrUnknown):
		code = http.StatusNotFound
	case errors.Is(err, barrier.ErrFull):
		code = http.StatusInsufficientStorage
	}
	api.Refuse(w, code, err)
}

// text reads the body of a request.
func text(w http.ResponseWriter, r *http.Request) (string, bool) {
	said, err := io.ReadAll(http.MaxBytesReader(w, r.Body, api.MaxDataSize))
	if err != nil {
		api.Refuse(w, http.StatusRequestEntityTooLarge, err)
		return "", false
	}
	return strings.ToValidUTF8(string(said), "?"), true
}

func (s *Server) serveBegin(w http.ResponseWriter, r *http.Request) {
	name, parts := r.URL.Query().Get("name"), s.options.Parts
	if text := r.URL.Query().Get("parts"); text != "" {
		parts = strings.Split(text, ",")
	}
	sorted := slices.Sorted(slices.Values(parts))
	switch {
	case name != "" && !names.MatchString(name) || slices.ContainsFunc(parts, func(part string) bool { return !names.MatchString(part) }):
		api.Refuse(w, http.StatusBadRequest, errors.New("a name consists of letters and digits, and after the first character also - . and _"))
		return
	case len(parts) == 0 || len(parts) > maxParts || len(slices.Compact(sorted)) != len(parts):
		api.Refuse(w, http.StatusBadRequest, fmt.Errorf("parts: give 1 to %d different names, for example ?parts=north,south", maxParts))
		return
	}
	data, ok := text(w, r)
	if !ok {
		return
	}
	name, err := s.barrier.Begin(name, data, parts)
	if err != nil {
		refuse(w, err)
		return
	}
	api.Say(w, http.StatusCreated, map[string]string{"join": name})
}

func (s *Server) servePart(w http.ResponseWriter, r *http.Request) {
	result, ok := text(w, r)
	if !ok {
		return
	}
	recorded, err := s.barrier.Add(r.PathValue("join"), r.PathValue("part"), result)
	// Without a program, the last part ends its join before the response.
	if recorded && err == nil && s.program == nil {
		err = s.barrier.Review(barrier.FollowPolicy)
	}
	acknowledge(w, recorded, err)
}

// maxReason is how many characters of a failure's reason are kept.
const maxReason = 200

func (s *Server) serveFailure(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	attempt, badAttempt := strconv.Atoi(cmp.Or(q.Get("attempt"), "0"))
	permanent, badPermanent := strconv.ParseBool(cmp.Or(q.Get("permanent"), "false"))
	if badAttempt != nil || attempt < 0 || badPermanent != nil {
		api.Refuse(w, http.StatusBadRequest, errors.New("attempt must be a count, and permanent true or false"))
		return
	}
	reason, ok := text(w, r)
	if !ok {
		return
	}

	reason = fmt.Sprintf("%.*s", maxReason, strings.Join(strings.Fields(reason), " "))
	failure := barrier.Failure{Attempt: attempt, Permanent: permanent, Reason: reason}
	recorded, err := s.barrier.AddFailure(r.PathValue("join"), r.PathValue("part"), failure)
	acknowledge(w, recorded, err)
}

// acknowledge tells a producer what has become of its part or its failure.
func acknowledge(w http.ResponseWriter, recorded bool, err error) {
	if err != nil {
		refuse(w, err)
		return
	}
	api.Say(w, http.StatusOK, map[string]bool{"recorded": recorded})
}

// until waits until the condition is true, and reports whether it is. It checks again whenever the barrier changes.
func (s *Server) until(r *http.Request, within time.Duration, holds func() bool) bool {
	ctx, cancel := context.WithTimeout(r.Context(), within)
	defer cancel()
	for {
		changed := s.barrier.Changed()
		if holds() {
			return true
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return false
		}
	}
}

// serveJoins returns joins: those that wait for a part, or the most recent ones in a state.
func (s *Server) serveJoins(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	limit := 20
	within, err := api.Within(r, "wait", 0, 30*time.Second)
	if text := q.Get("limit"); text != "" && err == nil {
		if limit, err = strconv.Atoi(text); err != nil || limit < 0 {
			err = errors.New("limit must be a number; 0 means all")
		}
	}
	if err != nil {
		api.Refuse(w, http.StatusBadRequest, err)
		return
	}
	var found []barrier.Join
	if part := q.Get("missing"); part != "" {
		s.until(r, within, func() bool { found = s.barrier.Owed(part, limit); return len(found) > 0 })
	} else {
		found = slices.DeleteFunc(s.barrier.Joins(), func(j barrier.Join) bool { return q.Get("state") != "" && string(j.State) != q.Get("state") })
		if limit > 0 && len(found) > limit {
			found = found[len(found)-limit:]
		}
	}
	views := []View{}
	for _, j := range found {
		v := view(j)
		v.Retries = j.Failures[q.Get("missing")].Attempt
		views = append(views, v)
	}
	api.Say(w, http.StatusOK, map[string]any{"joins": views})
}

// serveJoin returns a join when it has finished, or after the given time.
func (s *Server) serveJoin(w http.ResponseWriter, r *http.Request) {
	within, err := api.Within(r, "within", 0, 2*time.Minute)
	if err != nil {
		api.Refuse(w, http.StatusBadRequest, err)
		return
	}
	var j barrier.Join
	known := false
	s.until(r, within, func() bool {
		j, known = s.barrier.Join(r.PathValue("join"))
		return !known || j.State != barrier.Waiting
	})
	if !known {
		refuse(w, fmt.Errorf("%q: %w", r.PathValue("join"), barrier.ErrUnknown))
		return
	}
	api.Say(w, http.StatusOK, view(j))
}

// serveSettled waits until no join is waiting and the next stage has received all released ones. If that takes too
// long, it returns 409.
func (s *Server) serveSettled(w http.ResponseWriter, r *http.Request) {
	within, err := api.Within(r, "within", 10*time.Second, 2*time.Minute)
	if err != nil {
		api.Refuse(w, http.StatusBadRequest, err)
		return
	}
	code := http.StatusOK
	if !s.until(r, within, func() bool { st := s.Stats(); return st.Waiting == 0 && (st.Untold == 0 || s.options.Next == "") }) {
		code = http.StatusConflict
	}
	st := s.Stats()
	api.Say(w, code, map[string]any{"settled": code == http.StatusOK, "joins": st.Joins, "waiting": st.Waiting, "untold": st.Untold, "unaccounted": st.Unaccounted})
}
