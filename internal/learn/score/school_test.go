package score

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/internal/class/server"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// school is a class with the students' machines, in virtual time and without a network.
type school struct {
	t        *testing.T
	clock    time.Time
	labs     []board.Lab
	files    map[string][]format.Exercise // by version
	events   []func(*board.Board)
	judged   map[string]class.Judgement // by digest
	students []*machine
	regrades []class.Regrade
	records  []class.Student
	// deliveries are all submissions, in their order.
	deliveries []delivery
}

// machine is a student's computer.
type machine struct {
	person   string // the ID of the student
	id       string // of the record that it submits to, which may have been merged
	store    progress.Store
	sent     map[string]outbox.Remembered
	standing member.Standing
	set      []class.SetMark
	isOld    bool // it submits no answers
}

func newSchool(t *testing.T, students ...string) *school {
	s := &school{t: t, clock: time.Unix(1_800_000_000, 0).UTC(), files: map[string][]format.Exercise{}}
	s.judged = map[string]class.Judgement{}
	for _, id := range students {
		m := &machine{person: id, id: id, store: progress.New(t.TempDir(), s.now), sent: map[string]outbox.Remembered{}}
		s.students = append(s.students, m)
		s.store(class.Student{ID: id, Name: id, Number: id, Email: id + "@example.org"})
	}
	return s
}

// store adds or changes students.
func (s *school) store(changed ...class.Student) {
	for _, who := range changed {
		if i := slices.IndexFunc(s.records, func(old class.Student) bool { return old.ID == who.ID }); i >= 0 {
			s.records[i] = who
		} else {
			s.records = append(s.records, who)
		}
		s.do(func(b *board.Board) { b.Join(who) })
	}
}

func (s *school) now() time.Time { return s.clock }

// tick lets a minute pass.
func (s *school) tick() time.Time {
	s.clock = s.clock.Add(time.Minute)
	return s.clock
}

func (s *school) do(event func(*board.Board)) { s.events = append(s.events, event) }

// board returns the class as a server has it after a restart.
func (s *school) board() *board.Board {
	b := board.New(board.Course{Labs: s.labs, Judged: func(_, _, digest string) (class.Judgement, bool) {
		j, done := s.judged[digest]
		return j, done
	}})
	for _, event := range s.events {
		event(b)
	}
	return b
}

// offer makes exercises the current version of a lab.
func (s *school) offer(slug string, exercises []format.Exercise) {
	v := board.VersionOf(exercises)
	v.Name = fmt.Sprintf("%016x", len(s.files))
	v.Since = s.tick()
	s.files[v.Name] = exercises
	if s.index(slug) < 0 {
		s.labs = append(s.labs, board.Lab{Slug: slug})
	}
	l := &s.labs[s.index(slug)]
	l.Exercises = v.Exercises
	l.Versions = append(l.Versions, v)
}

func (s *school) index(slug string) int {
	return slices.IndexFunc(s.labs, func(l board.Lab) bool { return l.Slug == slug })
}

func (s *school) version(slug string) string {
	versions := s.labs[s.index(slug)].Versions
	return versions[len(versions)-1].Name
}

func (s *school) exercises(slug string) []format.Exercise { return s.files[s.version(slug)] }

func (s *school) find(version, id string) (format.Exercise, bool) {
	for _, ex := range s.files[version] {
		if ex.ID == id {
			return ex, true
		}
	}
	return format.Exercise{}, false
}

// sheet returns a student's record in the current version of a lab, after a contact with the class.
func (s *school) sheet(m *machine, slug string) Sheet {
	b := s.board()
	m.standing = member.Standing{Assignments: b.Due(m.id), Marks: b.Marks(m.id)}
	standing := func() *member.Standing { return &m.standing }
	return Sheet{store: m.store, lab: slug, version: s.version(slug), standing: standing, now: s.now}
}

// submit sends the changes in a lab.
func (s *school) submit(m *machine, sheet Sheet) {
	done, err := sheet.Load()
	require.NoError(s.t, err)
	worth := func(id string) int {
		if ex, known := s.find(sheet.version, id); known {
			return ex.Worth()
		}
		return 0
	}
	evidence := func(id string) ([]byte, error) { return m.store.Evidence(sheet.lab, id) }
	lab := outbox.Lab{Done: done, Worth: worth, Evidence: evidence}
	found, err := outbox.Submissions(lab, m.sent[sheet.lab], s.now())
	require.NoError(s.t, err)
	m.sent[sheet.lab] = found.Remember
	for _, submission := range found.Submissions {
		if m.isOld {
			submission.Answers = nil
		}
		require.NoError(s.t, submission.Check())
		record, err := submission.Record(m.id, s.now())
		require.NoError(s.t, err)
		s.deliveries = append(s.deliveries, delivery{submission, m.id, len(s.events)})
		s.do(func(b *board.Board) { b.Submit(record) })
		for id, e := range submission.Evidence {
			version := submission.Exercises[id].LabVersion
			find := func(_, id string) (format.Exercise, bool) { return s.find(version, id) }
			j := server.JudgeEvidence(find, sheet.lab, id, e.Gzip, e.Digest)
			j.LabVersion = version
			s.judged[e.Digest] = j
		}
		for id, e := range submission.Parts {
			text, err := class.Unpack(e.Gzip, e.Digest)
			require.NoError(s.t, err)
			find := func(_, id string) (format.Exercise, bool) { return s.find(exercise.LabVersionOf(text), id) }
			s.judged[e.Digest] = server.JudgeEvidence(find, sheet.lab, id, e.Gzip, e.Digest)
		}
	}
}

// mark returns the server's mark for an exercise.
func (s *school) mark(m *machine, lab, id string) board.Mark {
	return member.Standing{Marks: s.board().Marks(m.id)}.Mark(lab, id)
}

// regrade grades a lab or a question again, and returns the preview.
func (s *school) regrade(name string) class.Regraded {
	questions := board.Course{Labs: s.labs}.Questions(name, s.tick())
	return s.setRegrades(slices.Concat(s.regrades, questions), questions)
}

func (s *school) setRegrades(history, questions []class.Regrade) class.Regraded {
	preview := s.board().Compare(history, questions)
	s.regrades = history
	s.do(func(b *board.Board) { b.Regrade(history) })
	return preview
}

func (s *school) setMarks(m *machine, history []class.SetMark) {
	m.set = history
	s.do(func(b *board.Board) { b.SetMarks(m.person, history) })
}
