package server

import (
	"errors"
	"net/http"
	"net/url"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

// joinSteps is the data of the steps on the join page.
type joinSteps struct {
	StudentShell
	Systems, Offered []StudentSystem
	Programs, Images Downloads
	Student          class.Student // of a personal link
	Label            string        // the student's name, with what tells them from namesakes
	// JoinCommand is "" until a student with the common link has typed a valid name.
	JoinCommand, Name, NameProblem string
	Lab                            StartingLab
}

// Size returns the total size of files as text.
func (joinSteps) Size(files Downloads) string {
	var sum int64
	for _, f := range files {
		sum += f.Size
	}
	return numfmt.Bytes(float64(sum))
}

// offered returns the systems for which the class has the programs.
func (s *Server) offered() []StudentSystem {
	return slices.DeleteFunc(StudentSystems(), func(system StudentSystem) bool {
		return s.options.Downloads.Programs(system.OS, system.Arch) == nil
	})
}

// joinPage is what a join link opens. Browsers do not send the link's token, so the page's script asks for the steps.
func (s *Server) joinPage(w http.ResponseWriter, _ *http.Request) {
	s.render(w, http.StatusOK, "join.html", entrance{Class: s.live.kept().Name})
}

// joinSteps responds with the steps from an empty laptop to the first lab. It does not use up a personal link.
func (s *Server) joinSteps(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "steps"}
	r.Body = http.MaxBytesReader(w, r.Body, 4<<10)
	link, student, err := s.invited(r.PostFormValue("link"))
	if err != nil {
		s.deny(w, r, e, http.StatusUnauthorized, err.Error())
		return
	}
	assignments, err := s.store.Assignments(r.Context())
	if err != nil {
		s.broken(w, r, e, err)
		return
	}
	system := ChooseSystem(r.PostFormValue("system"), r.UserAgent())
	address := func(f Download) string {
		return link.Server + "/download/" + s.downloadKey(f) + "/" + url.PathEscape(f.Name)
	}
	steps := joinSteps{
		StudentSystem: system, URL: address, SelfSigned: link.Pin != "",
		Systems:  StudentSystems(),
		Offered:  s.offered(),
		Programs: s.options.Downloads.Programs(system.OS, system.Arch),
		Images:   s.options.Downloads.Images(system.Arch),
		Student:  student,
		Name:     r.PostFormValue("name"),
		Lab:      FirstLab(assignments, s.options.Offers, s.options.Now()),
	}
	switch name, err := class.Name(steps.Name); {
	case student.ID != "":
		steps.Label = s.labelOf(student)
		steps.JoinCommand = steps.Join(link.String("/join"), "")
	case err == nil:
		steps.JoinCommand = steps.Join(link.String("/join"), name)
	case steps.Name != "":
		steps.NameProblem = err.Error()
	}
	s.render(w, http.StatusOK, "steps.html", steps)
}

func (s *Server) labelOf(student class.Student) string {
	row, err := s.live.summary().view.Named(student.ID)
	if err != nil { // the record was merged into another one
		return student.Name
	}
	return row.Label()
}

// plainOrigin matches the addresses that are safe in a command.
var plainOrigin = lazyre.New(`^https?://[\w.:\[\]-]+$`)

// invited checks a join link as the browser has opened it. It returns the student if the link is personal.
func (s *Server) invited(text string) (link client.Link, student class.Student, err error) {
	if link, err = client.ParseLink(text); err != nil {
		return link, student, err
	}
	if link.Whole() != nil || link.Pin == "" && s.options.Pin != "" {
		return link, student, errors.New("a part of the link is missing; copy it again, from https:// to its end")
	}
	if link.Pin != s.options.Pin || !plainOrigin.MatchString(link.Server) {
		return link, student, errLink
	}
	kept := s.live.kept()
	if id := link.Personal(); id != "" {
		student, listed := s.live.student(id)
		if !isPersonal(kept, id, link.Token) || !listed {
			return link, class.Student{}, errLink
		}
		return link, student, nil
	}
	switch {
	case !kept.Join.Is(link.Token):
		return link, student, errLink
	case kept.Closed:
		return link, student, errClosed
	}
	return link, student, nil
}

// downloadKey returns the secret part of a file's address. Images may contain the lecturer's private work, so only the
// join page reveals it. Unlike a token, it opens nothing else. It changes with the file, and with the class's tokens.
func (s *Server) downloadKey(f Download) string {
	return secret.Derive(s.live.kept().Tickets, "download of "+f.SHA256)
}

// sendDownload responds with a program or a file with images. The request never becomes a path.
func (s *Server) sendDownload(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "download", Actor: nobody, Address: address(r), Outcome: done}
	i := slices.IndexFunc(s.options.Downloads, func(f Download) bool {
		return f.Name == r.PathValue("file") && equalSecrets(s.downloadKey(f), r.PathValue("key"))
	})
	if i < 0 {
		s.deny(w, r, e, http.StatusNotFound, "the class does not offer this file; open your link again")
		return
	}
	f := s.options.Downloads[i]
	e.Detail = f.Name
	if err := f.Send(w, r, s.live.ended); err != nil {
		e.Outcome = failed
		s.errors.Printf("download: %v; restart the server", err)
		s.fail(w, http.StatusConflict, "the file has changed; ask your instructor to restart the server")
	}
	s.audit.add(e)
}
