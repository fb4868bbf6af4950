package server

import (
	"crypto/subtle"
	"errors"
	"net/http"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

func (s *Server) info(w http.ResponseWriter, _ *http.Request) {
	kept := s.live.kept()
	s.answer(w, class.Info{
		Class: kept.Name, Time: s.options.Now().UTC(), Closed: kept.Closed, Protocol: class.Protocol,
	})
}

// code returns the sealed link for joining. It is public, because only the short code opens it.
func (s *Server) code(w http.ResponseWriter, _ *http.Request) {
	if len(s.options.Box) == 0 {
		s.fail(w, http.StatusNotFound, "this class has no short code")
		return
	}
	s.answer(w, class.Boxed{Box: s.options.Box})
}

// personal returns the token of a student's personal link. It follows from a key of the class, so that the instructor
// can print the links again. New tokens for the class also replace the personal ones.
func personal(kept store.Class, id string) string {
	return id + "." + secret.Derive(kept.Tickets, "personal link of "+id)
}

// isPersonal reports whether a token is that of a student's personal link.
func isPersonal(kept store.Class, id, token string) bool {
	return class.StudentID(id) && equalSecrets(token, personal(kept, id))
}

func equalSecrets(a, b string) bool { return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1 }

// Reasons for refusing a link.
var (
	errJoined = errors.New("this link has been used already")
	errLink   = errors.New("the link does not belong to this class, or no longer does")
	errClosed = errors.New("students join this class with their personal links; ask your instructor for yours")
)

func (s *Server) join(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "join", Actor: nobody}
	var asked class.JoinRequest
	if err := read(w, r, 4<<10, &asked); err != nil {
		s.malformed(w, r, e, errors.New("malformed request")) // the decoder's message may repeat the input
		return
	}
	if id, _, found := strings.Cut(asked.Token, "."); found {
		s.joinPersonally(w, r, id, asked)
		return
	}
	kept := s.live.kept()
	if !kept.Join.Is(asked.Token) {
		s.deny(w, r, e, http.StatusUnauthorized, errLink.Error())
		return
	}
	if kept.Closed {
		s.deny(w, r, e, http.StatusForbidden, errClosed.Error())
		return
	}
	name, err := class.Name(asked.Name)
	if err != nil {
		s.malformed(w, r, e, err)
		return
	}
	key := secret.Token()
	student := class.Student{ID: secret.ID(), Name: name, Joined: s.options.Now().UTC(), Secret: secret.Hash(key)}
	switch err := s.store.Join(r.Context(), student); {
	case errors.Is(err, store.ErrNameTaken):
		e.Detail = name
		text := err.Error()
		if s.live.expected(name) {
			text = "the instructor's roster has a student with this name; join with the personal link from your instructor"
		}
		s.deny(w, r, e, http.StatusConflict, text)
		return
	case err != nil:
		s.broken(w, r, e, err)
		return
	}
	s.joined(w, r, student, key)
}

func (s *Server) joined(w http.ResponseWriter, r *http.Request, student class.Student, key string) {
	s.audit.add(Entry{Action: "join", Actor: student.ID, Address: address(r), Outcome: done, About: student.ID, Detail: student.Name})
	s.answer(w, class.Joined{Class: s.live.kept().Name, ID: student.ID, Name: student.Name, Secret: key})
}

// joinPersonally lets a student of the roster join: once, and again with the student's own secret or after a reset.
func (s *Server) joinPersonally(w http.ResponseWriter, r *http.Request, id string, asked class.JoinRequest) {
	e := Entry{Action: "join", Actor: nobody}
	if !isPersonal(s.live.kept(), id, asked.Token) {
		s.deny(w, r, e, http.StatusUnauthorized, errLink.Error())
		return
	}
	e.About = id
	key := asked.Secret
	if key == "" {
		key = secret.Token()
	}
	if !secret.Strong(key) {
		s.malformed(w, r, e, errors.New("malformed secret"))
		return
	}
	student, err := s.store.Change(r.Context(), id, func(who *class.Student) error {
		switch {
		case who.Secret.Is(key):
			return nil // the first response was lost, or the student has a new machine
		case !who.Joined.IsZero() && !who.Reopened:
			return errJoined
		case who.Joined.IsZero():
			who.Joined = s.options.Now().UTC()
		}
		who.Secret, who.Reopened = secret.Hash(key), false
		return nil
	})
	switch {
	case errors.Is(err, errJoined):
		s.deny(w, r, e, http.StatusConflict, student.Name+" has already joined with this link on another machine")
	case errors.Is(err, store.ErrNoStudent):
		s.deny(w, r, e, http.StatusUnauthorized, errLink.Error())
	case err != nil:
		s.broken(w, r, e, err)
	default:
		s.joined(w, r, student, key)
	}
}

// links returns the links of all students, for the instructor.
func (s *Server) links(w http.ResponseWriter, _ *http.Request) {
	kept := s.live.kept()
	view, _, _ := s.live.view()
	out := class.Links{Join: s.options.JoinLink, Code: s.options.Code, Closed: kept.Closed, Students: []class.PersonalLink{}}
	if kept.Closed {
		out.Join, out.Code = "", ""
	}
	for _, row := range view.Students {
		one := class.PersonalLink{ID: row.ID, Name: row.Name, Number: row.Number, Email: row.Email, Group: row.Group, Accounts: row.Accounts, Joined: !row.Joined.IsZero()}
		if len(s.options.URLs) > 0 {
			one.Link = client.Link{Server: s.options.URLs[0], Token: personal(kept, row.ID), Pin: s.options.Pin}.String("/join")
		}
		out.Students = append(out.Students, one)
	}
	s.answer(w, out)
}

func (s *Server) settings(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "settings", Actor: instructor, Address: address(r), Outcome: done}
	var asked class.Settings
	if err := read(w, r, maxSettings, &asked); err != nil {
		s.malformed(w, r, e, err)
		return
	}
	var err error
	if asked.Closed != nil {
		err = s.store.ChangeClass(r.Context(), func(kept *store.Class) { kept.Closed = *asked.Closed })
	}
	if err == nil && asked.Notes != nil {
		e.Action = "import-notes"
		err = s.keepNotes(r.Context(), *asked.Notes)
	}
	if err != nil {
		s.broken(w, r, e, err)
		return
	}
	s.audit.add(e)
	w.WriteHeader(http.StatusNoContent)
}
