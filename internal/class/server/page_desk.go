package server

import (
	"math"
	"net/http"
	"net/url"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
)

const maxHardest = 15 // exercises in the list of the hardest ones

// desk is the data of the instructor's page.
type desk struct {
	Class, JoinLink, Code, ProjectorLink string
	Closed                               bool // the JoinLink does not work
	Board                                deskBoard
}

// deskBoard is the part of the page that changes.
type deskBoard struct {
	board.View
	Version   uint64
	Stale     bool
	Table     table
	Attention []class.Attention
	Active    int     // students with at least one submission
	Mean      float64 // points per student
}

// deskRow is a student with one cell per lab.
type deskRow struct {
	board.Row
	Cells []board.Progress // Of is 0 if the student has not started the lab
	// Check is larger for students whom the instructor should look at first.
	Check      int
	FirstDoubt string // fragment of the student's page
	position   int    // by name
}

func deskBoardOf(now summary, query url.Values) deskBoard {
	out := deskBoard{View: now.view, Version: now.version, Stale: now.stale, Attention: now.export.ByReason}
	first := map[string]string{}
	for _, m := range now.export.Marks {
		if !m.Judged.Doubtful() || m.Accepted {
			continue
		}
		if first[m.Student] == "" {
			first[m.Student] = m.Lab + "." + m.Exercise
		}
	}

	sum := 0.0
	var rows []deskRow
	for _, row := range now.view.Students {
		r := deskRow{Row: row, Cells: make([]board.Progress, len(now.view.Labs)), Check: 1000*row.Doubtful + 10*len(row.Stuck) + min(9, row.Late), FirstDoubt: first[row.ID]}
		for i, lab := range now.view.Labs {
			r.Cells[i], _ = inLab(row, lab)
		}
		sum += row.Points
		if row.Last != nil {
			out.Active++
		}
		r.position = len(rows)
		rows = append(rows, r)
	}
	out.Table = tableOf(rows, query)
	out.Mean = math.Round(10*sum/float64(max(1, len(rows)))) / 10
	out.Hardest = out.Hardest[:min(maxHardest, len(out.Hardest))]
	return out
}

// inLab returns a student's progress in a lab, and false if the student has not started it.
func inLab(row board.Row, lab string) (board.Progress, bool) {
	for _, p := range row.Labs {
		if p.Lab == lab {
			return p, true
		}
	}
	return board.Progress{Lab: lab}, false
}

// home shows the class to the instructor, and the login page to others.
func (s *Server) home(w http.ResponseWriter, r *http.Request) {
	if !s.instructor(r) {
		s.render(w, http.StatusOK, "login.html", entrance{Class: s.live.kept().Name})
		return
	}
	now := s.live.summary()
	if unchanged(w, r, now.version) {
		return
	}

	kept := s.live.kept() // after the version, so that it is not older
	s.render(w, http.StatusOK, "desk.html", desk{
		Class: kept.Name, JoinLink: s.options.JoinLink, Code: s.options.Code, Closed: kept.Closed,
		ProjectorLink: s.options.url() + "/projector#token=" + projectorToken(kept),
		Board:         deskBoardOf(now, r.URL.Query()),
	})
}
