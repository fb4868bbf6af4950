package server

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/roster"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

const maxRoster = 8 << 20 // bytes of a roster as JSON

// importRoster adds and changes the students of a roster. If any line is bad, nothing changes.
func (s *Server) importRoster(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "import", Actor: instructor, Address: address(r), Outcome: done}
	var asked class.RosterRequest
	if err := read(w, r, maxRoster, &asked); err != nil {
		s.malformed(w, r, e, err)
		return
	}
	if len(asked.Students) > class.MaxListed {
		s.fail(w, http.StatusBadRequest, "the roster has too many students")
		return
	}
	if asked.Match != "" && !slices.Contains(roster.Columns(), asked.Match) {
		s.fail(w, http.StatusBadRequest, "match must be one of "+strings.Join(roster.Columns(), ", "))
		return
	}
	var bad class.Problems
	for i, one := range asked.Students {
		clean, err := one.Clean()
		if err != nil {
			bad = append(bad, class.Problem{Line: one.Line, Text: err.Error()})
		}
		asked.Students[i] = clean
	}
	var report class.Imported
	err := error(bad)
	if len(bad) == 0 {
		err = s.store.Edit(r.Context(), func(known []class.Student) ([]class.Student, error) {
			found, bad := roster.CompareBy(known, asked.Students, asked.Match)
			if len(bad) > 0 {
				return nil, fmt.Errorf("%w\n%s", bad, roster.Advice(known, asked.Students))
			}
			report = found.Report
			for i := range found.Students {
				if found.Students[i].ID == "" {
					found.Students[i].ID = secret.ID()
				}
			}
			if asked.DryRun {
				return nil, nil
			}
			return found.Students, nil
		})
	}
	switch {
	case errors.As(err, &bad):
		s.fail(w, http.StatusUnprocessableEntity, err.Error())
	case err != nil:
		s.broken(w, r, e, err)
	default:
		if !asked.DryRun {
			s.audit.add(e)
		}
		s.answer(w, report)
	}
}

// rename changes a student's name. Two students can have the same name if an identifier tells them apart.
func (s *Server) rename(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "rename", Actor: instructor, About: about(r), Address: address(r), Outcome: done}
	var asked class.Renamed
	err := read(w, r, 4<<10, &asked)
	if err == nil {
		asked.Name, err = class.Name(asked.Name)
	}
	if err != nil {
		s.malformed(w, r, e, err)
		return
	}
	err = s.store.Edit(r.Context(), func(known []class.Student) ([]class.Student, error) {
		var changed []class.Student
		for _, who := range known {
			if who.ID == r.PathValue("student") {
				who.Name = asked.Name
				changed = append(changed, who)
			}
		}
		if len(changed) == 0 {
			return nil, store.ErrNoStudent
		}
		for _, other := range known {
			isOther := other.ID != changed[0].ID && other.MergedInto == ""
			if isOther && class.Fold(other.Name) == class.Fold(asked.Name) && !roster.Apart(other, changed[0]) {
				return nil, store.ErrNameTaken
			}
		}
		return changed, nil
	})
	switch {
	case errors.Is(err, store.ErrNoStudent):
		s.fail(w, http.StatusNotFound, err.Error())
	case errors.Is(err, store.ErrNameTaken):
		s.fail(w, http.StatusConflict, "another student has this name, and no number, login or e-mail address tells them apart")
	case err != nil:
		s.broken(w, r, e, err)
	default:
		s.audit.add(e)
		w.WriteHeader(http.StatusNoContent)
	}
}

// forgetful is an audit log that can remove a student's name and addresses.
type forgetful interface {
	Forget(id, name string) error
}

func (s *Server) remove(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "remove", Actor: instructor, About: about(r), Address: address(r), Outcome: done}
	id := r.PathValue("student")
	records, err := s.store.Records(r.Context(), id)
	if err == nil {
		err = s.store.Remove(r.Context(), id)
	}
	switch {
	case errors.Is(err, store.ErrNoStudent):
		s.fail(w, http.StatusNotFound, err.Error())
		return
	case err != nil:
		s.broken(w, r, e, err)
		return
	}
	s.audit.add(e)
	for _, who := range records {
		log, ok := s.options.Audit.(forgetful)
		if !ok {
			break
		}
		if err := log.Forget(who.ID, who.Name); err != nil {
			s.errors.Printf("remove a student from the audit log: %v", err)
			s.fail(w, http.StatusInternalServerError, "the student was removed, but the name is still in the audit log")
			return
		}
	}
	w.WriteHeader(http.StatusNoContent)
}

// reset gives a student a new secret, which the instructor passes on to the student. The personal link also works once
// more.
func (s *Server) reset(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "reset", Actor: instructor, About: about(r), Address: address(r), Outcome: done}
	id, key := r.PathValue("student"), secret.Token()
	switch err := s.store.Reset(r.Context(), id, secret.Hash(key)); {
	case errors.Is(err, store.ErrNoStudent):
		s.fail(w, http.StatusNotFound, err.Error())
		return
	case err != nil:
		s.broken(w, r, e, err)
		return
	}
	s.audit.add(e)
	name := ""
	if row, there := s.live.row(id); there {
		name = row.Name
	}
	s.answer(w, class.Joined{Class: s.live.kept().Name, ID: id, Name: name, Secret: key})
}

// contact is the response to a student's program: where the server is, and whether it has everything that the program submitted.
func (s *Server) contact(w http.ResponseWriter, r *http.Request) {
	id := s.owner(w, r, "contact", false)
	if id == "" {
		return
	}
	who, err := s.store.Student(r.Context(), id)
	known := true
	if last := r.FormValue("last"); err == nil && last != "" {
		known, err = s.store.Submitted(r.Context(), id, last)
	}
	var labs []class.Offer
	if err == nil {
		labs, err = s.assignedLabs(r.Context())
	}
	if err != nil {
		s.broken(w, r, Entry{Action: "contact", Actor: id, About: id}, err)
		return
	}
	s.answer(w, class.Contact{Class: s.live.kept().Name, Name: who.Name, URLs: s.options.URLs, Known: known, Labs: labs})
}
