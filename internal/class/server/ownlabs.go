package server

import (
	"net/http"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// answerOwn responds with a view of the student in the request's path. It reads the student from the store, because
// the watch may be behind: students must see what they have just submitted.
func (s *Server) answerOwn(w http.ResponseWriter, r *http.Request, view func(b *board.Board, id, actor string) any) {
	actor := s.owner(w, r, "read", true)
	if actor == "" {
		return
	}
	one, id := board.New(s.options.Course), r.PathValue("student")
	if err := s.store.ReadStudent(r.Context(), id, fold(one)); err != nil {
		s.broken(w, r, Entry{Action: "read", Actor: actor, About: about(r)}, err)
		return
	}
	if _, there := one.Student(id); !there {
		s.fail(w, http.StatusNotFound, store.ErrNoStudent.Error())
		return
	}
	s.answer(w, s.live.within(one, func() any { return view(one, id, actor) }))
}

// within reads the board of one student as a part of the class.
func (l *live) within(one *board.Board, read func() any) any {
	l.mu.RLock()
	defer l.mu.RUnlock()
	one.Within(l.board)
	return read()
}

func (s *Server) readStudent(w http.ResponseWriter, r *http.Request) {
	s.answerOwn(w, r, func(b *board.Board, id, _ string) any {
		row, _ := b.Row(id)
		return row
	})
}

// due responds with the assignments of one student, who does not see the extensions of others.
func (s *Server) due(w http.ResponseWriter, r *http.Request) {
	s.answerOwn(w, r, func(b *board.Board, id, _ string) any { return b.Due(id) })
}

func (s *Server) marks(w http.ResponseWriter, r *http.Request) {
	s.answerOwn(w, r, func(b *board.Board, id, actor string) any {
		marks := b.Marks(id)
		if actor != instructor {
			for i := range marks {
				marks[i] = marks[i].ForStudent()
			}
		}
		return marks
	})
}
