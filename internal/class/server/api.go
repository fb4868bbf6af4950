package server

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/gradebook"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

func (s *Server) routes() *http.ServeMux {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{$}", s.home)
	mux.HandleFunc("GET /{code}", s.shortLink)
	mux.HandleFunc("GET /join", s.joinPage)
	mux.HandleFunc("POST /join", s.joinSteps)
	mux.HandleFunc("GET /download/{key}/{file}", s.sendDownload)
	mux.HandleFunc("GET /student/{student}", s.studentView)
	mux.HandleFunc("GET /student/{student}/source/{lab}/{exercise}", s.sourceView)
	mux.HandleFunc("GET /grades", s.gradesView)
	mux.HandleFunc("GET /grades/file", s.gradesFile)
	mux.HandleFunc("GET /projector", s.projector)
	mux.HandleFunc("POST /projector", s.enterProjector)
	mux.HandleFunc("POST /login", s.login)
	mux.HandleFunc("POST /logout", s.logout)
	mux.HandleFunc("GET /static/{file}", s.static)

	mux.HandleFunc("GET /api/class", s.info)
	mux.HandleFunc("PUT /api/class", s.onlyInstructor("settings", s.settings))
	mux.HandleFunc("POST /api/join", s.join)
	mux.HandleFunc("GET /api/code", s.code)
	mux.HandleFunc("GET /api/links", s.onlyInstructor("links", s.links))
	mux.HandleFunc("GET /api/roster", s.onlyInstructor("roster", s.roster))
	mux.HandleFunc("POST /api/roster", s.onlyInstructor("import", s.importRoster))
	mux.HandleFunc("GET /api/export", s.onlyInstructor("export", s.export))
	mux.HandleFunc("GET /api/overview", s.onlyInstructor("overview", s.overview))
	mux.HandleFunc("GET /api/labs/{version}", s.onlyInstructor("lab", s.labForFile))
	mux.HandleFunc("PUT /api/students/{student}/submissions/{key}/imported",
		s.onlyInstructor("import-work", s.submitFor))
	mux.HandleFunc("GET /api/backup", s.onlyInstructor("backup", s.backup))
	mux.HandleFunc("GET /api/assignments", s.onlyInstructor("assignments", s.assignments))
	mux.HandleFunc("PUT /api/assignments/{name}", s.onlyInstructor("assign", s.assign))
	mux.HandleFunc("DELETE /api/assignments/{name}", s.onlyInstructor("unassign", s.unassign))
	mux.HandleFunc("GET /api/standing", s.onlyInstructor("standing", s.standingRules))
	mux.HandleFunc("PATCH /api/extensions", s.onlyInstructor("extend-all", s.extendAll))
	mux.HandleFunc("PUT /api/marks/{lab}/{exercise}", s.onlyInstructor("mark", s.markAll))
	mux.HandleFunc("DELETE /api/marks/{lab}/{exercise}", s.onlyInstructor("undo-mark", s.undoMarkAll))
	mux.HandleFunc("GET /api/students/{student}/assignments", s.due)
	mux.HandleFunc("PUT /api/students/{student}/accepted/{lab}/{exercise}", s.onlyInstructor("accept", s.accept))
	mux.HandleFunc("DELETE /api/students/{student}/accepted/{lab}/{exercise}", s.onlyInstructor("reject", s.accept))
	mux.HandleFunc("POST /api/regrade", s.onlyInstructor("regrade", s.regrade))
	mux.HandleFunc("PUT /api/students/{student}/marks/{lab}/{exercise}", s.onlyInstructor("mark", s.setMark))
	mux.HandleFunc("DELETE /api/students/{student}/marks/{lab}/{exercise}", s.onlyInstructor("undo-mark", s.undoMark))
	mux.HandleFunc("PATCH /api/students/{student}/marks/{lab}/{exercise}", s.onlyInstructor("mark", s.saveFeedback))
	mux.HandleFunc("GET /api/students/{student}", s.readStudent)
	mux.HandleFunc("DELETE /api/students/{student}", s.onlyInstructor("remove", s.remove))
	mux.HandleFunc("POST /api/students/{student}/secret", s.onlyInstructor("reset", s.reset))
	mux.HandleFunc("PUT /api/students/{student}/name", s.onlyInstructor("rename", s.rename))
	mux.HandleFunc("PUT /api/students/{student}/merged", s.onlyInstructor("merge", s.merge))
	mux.HandleFunc("DELETE /api/students/{student}/merged", s.onlyInstructor("undo-merge", s.merge))
	mux.HandleFunc("PUT /api/students/{student}/dropped", s.onlyInstructor("drop", s.drop))
	mux.HandleFunc("DELETE /api/students/{student}/dropped", s.onlyInstructor("readmit", s.drop))
	mux.HandleFunc("GET /api/students/{student}/contact", s.contact)
	mux.HandleFunc("GET /api/students/{student}/labs/{version}", s.lab)
	mux.HandleFunc("GET /api/students/{student}/marks", s.marks)
	mux.HandleFunc("PUT /api/students/{student}/submissions/{key}", s.submit)
	mux.HandleFunc("GET /api/students/{student}/evidence/{lab}/{exercise}/{digest}", s.evidence)
	return mux
}

// policy restricts the page to its own script file and styles. It allows no inline code, no external content and no
// frame around the page.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

func (s *Server) guard(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Content-Security-Policy", policy)
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Referrer-Policy", "same-origin") // with no-referrer, browsers hide the origin of forms from this server, too
		h.Set("Cross-Origin-Opener-Policy", "same-origin")
		h.Set("Cross-Origin-Resource-Policy", "same-origin")
		h.Set("Cache-Control", "no-store")
		if !s.options.Local && !s.address.take(address(r)) {
			s.busy(w)
			return
		}
		next.ServeHTTP(w, r)
	})
}

func address(r *http.Request) string {
	host, _, err := net.SplitHostPort(r.RemoteAddr)
	if err != nil {
		return r.RemoteAddr
	}
	return host
}

func (s *Server) answer(w http.ResponseWriter, value any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(value) // the client may have disconnected
}

func (s *Server) fail(w http.ResponseWriter, status int, text string) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(class.Failure{Error: text}) // the client may have disconnected
}

func (s *Server) busy(w http.ResponseWriter) {
	w.Header().Set("Retry-After", "1")
	s.fail(w, http.StatusTooManyRequests, "too many requests; try again in a second")
}

// broken responds to a request for which the store failed. The client may try again with the same key, because nothing
// was acknowledged.
func (s *Server) broken(w http.ResponseWriter, r *http.Request, e Entry, err error) {
	e.Outcome, e.Detail, e.Address = failed, err.Error(), address(r)
	s.audit.add(e)
	if r.Context().Err() == nil {
		s.errors.Printf("%s: %v", e.Action, err)
	}
	w.Header().Set("Retry-After", "2")
	s.fail(w, http.StatusServiceUnavailable, "the class's data is currently unavailable")
}

// deny rejects a request without valid credentials. If one address causes too many of these, they get a short response
// and are not logged.
func (s *Server) deny(w http.ResponseWriter, r *http.Request, e Entry, status int, text string) {
	if !s.failure.take(address(r)) {
		s.busy(w)
		return
	}
	e.Outcome, e.Address = refused, address(r)
	if e.Actor == "" {
		e.Actor = nobody
	}
	s.audit.add(e)
	if status == http.StatusUnauthorized {
		w.Header().Set("WWW-Authenticate", "Bearer")
	}
	s.fail(w, status, text)
}

func bearer(r *http.Request) (string, bool) {
	scheme, token, found := strings.Cut(r.Header.Get("Authorization"), " ")
	return token, found && strings.EqualFold(scheme, "Bearer")
}

// instructor reports whether a request comes from the instructor, who is identified by the token or by the ticket of a
// logged-in browser.
func (s *Server) instructor(r *http.Request) bool {
	if s.options.Local {
		return true
	}
	kept := s.live.kept()
	if token, ok := bearer(r); ok {
		return kept.Instructor.Is(token)
	}
	return s.ticket(r, kept) != ""
}

func (s *Server) onlyInstructor(action string, next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if !s.instructor(r) {
			s.deny(w, r, Entry{Action: action, About: about(r)}, http.StatusUnauthorized, "only the instructor may do this")
			return
		}
		next(w, r)
	}
}

// about returns the student ID in a request's path, or "" if it is invalid.
func about(r *http.Request) string {
	if id := r.PathValue("student"); class.StudentID(id) {
		return id
	}
	return ""
}

// who returns the student whose secret is in a request. A student's token is ID.SECRET.
func (s *Server) who(ctx context.Context, r *http.Request) (class.Student, bool, error) {
	token, ok := bearer(r)
	id, key, found := strings.Cut(token, ".")
	if !ok || !found || !class.StudentID(id) {
		return class.Student{}, false, nil
	}
	student, there := s.live.student(id)
	if !there || !student.Secret.Is(key) { // the student may have just joined or got a new secret, perhaps through another server
		var err error
		student, err = s.store.Student(ctx, id)
		if err != nil && !errors.Is(err, store.ErrNoStudent) {
			return class.Student{}, false, err
		}
	}
	if !student.Secret.Is(key) {
		return class.Student{}, false, nil
	}
	if student.Reopened { // the student has the new secret, so the personal link need not work once more
		changed, err := s.store.Change(ctx, id, func(who *class.Student) error {
			who.Reopened = who.Reopened && !who.Secret.Is(key)
			return nil
		})
		if err != nil && !errors.Is(err, store.ErrNoStudent) {
			return class.Student{}, false, err
		}
		return changed, changed.Secret.Is(key), nil
	}
	return student, true, nil
}

// owner allows only the student whose record a request concerns, and the instructor if that is allowed. Otherwise it
// sends the error response and returns "".
func (s *Server) owner(w http.ResponseWriter, r *http.Request, action string, instructorToo bool) (actor string) {
	e := Entry{Action: action, About: about(r), Actor: nobody}
	if instructorToo && s.instructor(r) {
		return instructor
	}
	student, known, err := s.who(r.Context(), r)
	switch {
	case err != nil:
		s.broken(w, r, e, err)
	case !known:
		s.deny(w, r, e, http.StatusUnauthorized, "join the class first: this request needs your own secret")
	case student.ID != r.PathValue("student") && !isMergedInto(student, r.PathValue("student")):
		e.Actor = student.ID
		s.deny(w, r, e, http.StatusForbidden, "this record belongs to another student")
	default:
		return student.ID
	}
	return ""
}

func isMergedInto(record class.Student, id string) bool { return id != "" && record.MergedInto == id }

// read decodes a request's body strictly and with a size limit.
func read(w http.ResponseWriter, r *http.Request, most int64, into any) error {
	decoder := json.NewDecoder(http.MaxBytesReader(w, r.Body, most))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(into); err != nil {
		return fmt.Errorf("%w request: %w", class.ErrMalformed, err)
	}
	if _, err := decoder.Token(); !errors.Is(err, io.EOF) {
		return fmt.Errorf("%w request: unexpected data after the JSON value", class.ErrMalformed)
	}
	return nil
}

func (s *Server) malformed(w http.ResponseWriter, r *http.Request, e Entry, err error) {
	status := http.StatusBadRequest
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		status = http.StatusRequestEntityTooLarge
	}
	e.Detail = "malformed" // the error may contain any input, even a token
	s.deny(w, r, e, status, err.Error())
}

func (s *Server) submit(w http.ResponseWriter, r *http.Request) {
	id := s.owner(w, r, "submit", false)
	if id == "" {
		return
	}
	if !s.student.take(id) {
		s.busy(w)
		return
	}
	s.keep(w, r, Entry{Action: "submit", Actor: id, About: id, Address: address(r)}, time.Time{})
}

// keep stores the submission in a request for the student whom e is about. If received is zero, it counts from the
// moment at which the whole request has arrived.
func (s *Server) keep(w http.ResponseWriter, r *http.Request, e Entry, received time.Time) {
	id := e.About
	var submission class.Submission
	err := read(w, r, class.MaxBody, &submission)
	if err == nil {
		err = submission.Check()
	}
	if err == nil && submission.Key != r.PathValue("key") {
		err = fmt.Errorf("%w request: the key in the path differs from the one in the submission", class.ErrMalformed)
	}
	if err == nil && submission.Import != nil && e.Actor != instructor {
		err = fmt.Errorf("%w request: only the instructor can import work", class.ErrMalformed)
	}
	if err != nil {
		s.malformed(w, r, e, err)
		return
	}
	if submission.Import == nil && e.Actor == instructor { // the record must show that the student did not send it
		submission.Import = &class.Import{Time: s.options.Now().UTC()}
	}
	e.Detail = submission.Lab + " " + submission.Key
	if isFull(s.live.size(id), submission) {
		s.deny(w, r, e, http.StatusForbidden, "your record is full; ask your instructor")
		return
	}
	if received.IsZero() {
		received = s.options.Now().UTC().Truncate(time.Millisecond)
	}
	record, before, err := s.store.Submit(r.Context(), id, submission, received)
	switch {
	case errors.Is(err, store.ErrKeyUsed):
		s.deny(w, r, e, http.StatusConflict, err.Error())
		return
	case errors.Is(err, store.ErrNoStudent):
		s.deny(w, r, e, http.StatusUnauthorized, "you are no longer in this class")
		return
	case err != nil:
		s.broken(w, r, e, err)
		return
	}
	e.Outcome = done
	if before {
		e.Outcome = again
	}
	s.audit.add(e)
	s.answer(w, record.Receipt())
}

// isFull reports whether a student's record has no room for a submission.
func isFull(size board.Size, next class.Submission) bool {
	touched := max(size.Exercises+len(next.Exercises), size.Evidence+len(next.Evidence)+len(next.Parts))
	return size.Submissions >= maxSubmissions || size.Answers >= maxAnswers || touched > maxTouched
}

func (s *Server) evidence(w http.ResponseWriter, r *http.Request) {
	actor := s.owner(w, r, "evidence", true)
	if actor == "" {
		return
	}
	e := Entry{Action: "evidence", Actor: actor, About: about(r), Address: address(r)}
	compressed, err := s.store.Evidence(r.Context(), r.PathValue("student"), r.PathValue("lab"), r.PathValue("exercise"), r.PathValue("digest"))
	switch {
	case errors.Is(err, store.ErrNoEvidence):
		s.fail(w, http.StatusNotFound, err.Error())
		return
	case err != nil:
		s.broken(w, r, e, err)
		return
	}
	e.Outcome = done
	s.audit.add(e)
	w.Header().Set("Content-Type", "application/gzip")
	_, _ = w.Write(compressed) // the client may have disconnected
}

func (s *Server) roster(w http.ResponseWriter, _ *http.Request) {
	view, _, _ := s.live.view()
	s.answer(w, view)
}

// fold applies changes from the store to a board.
func fold(b *board.Board) func(store.Change) {
	return func(c store.Change) {
		rule(b, c)
		switch {
		case c.Joined != nil:
			b.Join(*c.Joined)
		case c.Submitted != nil:
			b.Submit(*c.Submitted)
		}
	}
}

// export responds with everything that was acknowledged before the request, even if the watch is behind.
func (s *Server) export(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "export", Actor: instructor, Address: address(r), Outcome: done}
	marks, err := s.grades(r.Context())
	if err != nil {
		s.broken(w, r, e, err)
		return
	}
	s.audit.add(e)

	q := requestOf(r.URL.Query(), "json")
	if q == (gradebook.Request{Format: "json"}) { // without indentation, because a large class has many marks
		w.Header().Set("Content-Disposition", `attachment; filename="class.json"`)
		s.answer(w, marks)
		return
	}
	if err := q.Check(); err != nil {
		s.fail(w, http.StatusBadRequest, err.Error())
		return
	}
	if _, file, err := s.fileOf(q, marks); err != nil {
		s.fail(w, http.StatusConflict, err.Error())
	} else {
		sendFile(w, file)
	}
}

func (s *Server) backup(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "backup", Actor: instructor, Address: address(r), Outcome: done}
	copied, err := s.store.Snapshot(r.Context())
	if err != nil {
		s.broken(w, r, e, err)
		return
	}
	defer func() { _ = copied.Close() }()
	flow := http.NewResponseController(w)
	_ = flow.SetReadDeadline(time.Time{})  // the request has been read
	_ = flow.SetWriteDeadline(time.Time{}) // a large class takes time; the request ends if the client disconnects
	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("Content-Disposition", `attachment; filename="class.db"`)
	if _, err := io.Copy(w, copied); err != nil {
		e.Outcome, e.Detail = failed, err.Error()
		s.audit.add(e)
		// The response has already started, so only a broken connection can tell the client that it is incomplete.
		panic(http.ErrAbortHandler)
	}
	s.audit.add(e)
}
