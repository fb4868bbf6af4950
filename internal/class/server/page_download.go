package server

import (
	"cmp"
	"net/http"
	"net/url"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/gradebook"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// gradesPage is the data of the page from which the instructor downloads grades. It shows what `class export` prints
// for the same request.
type gradesPage struct {
	Class   string
	Version uint64
	Stale   bool
	gradebook.Request
	Formats             []gradebook.Choice
	Assignments, Groups []string

	Result    gradebook.File
	Attention []class.Attention
	// Problem is why there is no file, and Hint the next step.
	Problem, Hint string
	// Refused is set on the page that answers a download.
	Refused bool
}

func requestOf(query url.Values, defaultFormat string) gradebook.Request {
	return gradebook.Request{
		Format:     cmp.Or(query.Get("format"), defaultFormat),
		Assignment: query.Get("assignment"),
		Group:      query.Get("group"),
		Early:      query.Get("early") != "",
	}
}

// fileOf returns the marks that a request selects, and their file.
func (s *Server) fileOf(q gradebook.Request, all board.Export) (marks board.Export, file gradebook.File, err error) {
	if err := q.Check(); err != nil {
		return marks, file, err
	}
	if marks, err = q.Select(all, s.live.summary().view.Assignments); err != nil {
		return marks, file, err
	}

	file, err = q.File(marks)
	return marks, file, err
}

func (s *Server) gradesPage(r *http.Request, now summary, all board.Export) gradesPage {
	page := gradesPage{
		Class: s.live.kept().Name, Version: now.version, Stale: now.stale,
		Request: requestOf(r.URL.Query(), "gradebook"), Formats: gradebook.Choices(),
	}
	for _, a := range now.view.Assignments {
		page.Assignments = append(page.Assignments, a.Name)
	}
	page.Assignments = withChosen(page.Assignments, page.Assignment)
	page.Groups = withChosen(groupsOf(now.view.Students), page.Group)

	marks, file, err := s.fileOf(page.Request, all)
	if err != nil {
		page.Problem, page.Hint = err.Error(), hint.Of(err)
		return page
	}
	page.Result, page.Attention = file, marks.ByReason
	return page
}

// gradesView shows what a download would contain.
func (s *Server) gradesView(w http.ResponseWriter, r *http.Request) {
	if !s.instructor(r) {
		http.Redirect(w, r, "/", http.StatusSeeOther)
		return
	}
	if now := s.live.summary(); !unchanged(w, r, now.version) {
		s.render(w, http.StatusOK, "grades.html", s.gradesPage(r, now, now.export))
	}
}

// gradesFile sends the file with everything that was acknowledged so far, or else the page with the reason.
func (s *Server) gradesFile(w http.ResponseWriter, r *http.Request) {
	if !s.instructor(r) {
		http.Redirect(w, r, "/", http.StatusSeeOther)
		return
	}

	all, err := s.grades(r.Context())
	page := s.gradesPage(r, s.live.summary(), all)
	if err != nil {
		s.errors.Printf("export: %v", err)
		page.Problem, page.Hint = "the class's data is currently unavailable", "try again in a minute"
	}
	if page.Problem != "" {
		page.Refused = true
		s.render(w, http.StatusConflict, "grades.html", page)
		return
	}

	s.audit.add(Entry{Action: "export", Actor: instructor, Address: address(r), Outcome: done})
	sendFile(w, page.Result)
}

func sendFile(w http.ResponseWriter, file gradebook.File) {
	w.Header().Set("Content-Type", file.MediaType)
	w.Header().Set("Content-Disposition", `attachment; filename="`+file.Name+`"`)
	_, _ = w.Write(file.Text) // the client may have disconnected
}
