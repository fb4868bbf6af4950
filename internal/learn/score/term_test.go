package score

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/gradebook"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// term is a school in which a seed decides what happens.
type term struct {
	*school
	random *rand.Rand
	// began has the version in which a student first worked on an exercise.
	began map[[3]string]string
}

var (
	slugs = []string{"quiz", "drill"}
	keys  = []string{"a", "b", "c"}
)

func pick[T any](t *term, list ...T) T { return list[t.random.IntN(len(list))] }

func TestAllViewsOfATermAgree(t *testing.T) {
	for seed := range uint64(12) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			term := &term{newSchool(t, "1", "2", "3"), rand.New(rand.NewPCG(seed, 0)), map[[3]string]string{}}
			for _, slug := range slugs {
				term.change(slug)
			}
			for range 70 {
				term.step()
				term.compareViews()
			}
			term.compareScreens()
			term.compareWithCheats()
			term.compareWithFiles()
		})
	}
}

func (t *term) step() {
	t.tick()
	slug := pick(t, slugs...)
	switch t.random.IntN(22) {
	case 0:
		t.change(slug)
		t.compareScreens()
	case 1, 2:
		t.assign(slug)
	case 3:
		t.change(slug)
		t.correct(slug)
		t.compareScreens()
	case 4:
		t.overrule(pick(t, t.students...), slug, pick(t, t.exercises(slug)...))
	case 5, 6, 7, 8:
		t.changeRoster()
	default:
		t.work(pick(t, t.students...), slug, pick(t, t.exercises(slug)...))
	}
}

// change offers a lab with new points and answer keys, and perhaps without one of its questions.
func (t *term) change(slug string) {
	hints := []format.Hint{{Text: "one", Cost: pick(t, 0, 1)}, {Text: "two", Cost: 1}}
	check := format.Check{File: &format.FileCheck{Match: "done"}}
	exercises := []format.Exercise{{ID: "task", Do: &format.Do{Checks: []format.Check{check, check, check}}}}
	for _, id := range []string{"first", "second", "third"}[:pick(t, 2, 3, 3)] {
		question := &format.Predict{Answer: format.ClearAnswer(pick(t, keys...))}
		for _, key := range keys {
			question.Choices = append(question.Choices, format.Choice{Key: key})
		}
		exercises = append(exercises, format.Exercise{ID: id, Predict: question})
	}
	for i := range exercises {
		exercises[i].Points = pick(t, 1, 3, 4, 9)
		exercises[i].Hints = hints
	}
	t.offer(slug, exercises)
}

// assign gives a lab new rules, or none.
func (t *term) assign(slug string) {
	a := class.Assignment{
		Name: slug, Exercises: pick(t, []string{slug}, []string{slug}, []string{slug + "/task", slug + "/third"}),
		WrongCost: pick(t, nil, new(0), new(30)), Tries: pick(t, 0, 0, 1, 2), Late: pick(t, 0, 50, 100),
	}
	if t.random.IntN(3) > 0 {
		a.Due = t.now().Add(time.Duration(t.random.IntN(20)-5)*time.Minute + time.Second)
		a.Extensions = []class.Extension{{Student: "1", Due: a.Due.Add(10 * time.Minute)}}
	}
	if t.random.IntN(4) == 0 {
		a.Excused = []class.Excuse{pick(t, class.Excuse{Student: "2"}, class.Excuse{Group: "B"})}
	}
	if t.random.IntN(5) == 0 {
		t.do(func(b *board.Board) { b.Unassign(slug) })
		return
	}
	t.do(func(b *board.Board) { b.Assign(a) })
}

// correct grades a lab again, and sometimes takes that back. The preview must name exactly the marks that change.
func (t *term) correct(slug string) {
	old, before := t.regrades, t.board().Export(time.Time{})
	preview := t.regrade(pick(t, slug, slug+"/first"))
	changes := []class.MarkChange{}
	for i, m := range t.board().Export(time.Time{}).Marks {
		if was := before.Marks[i].Points; was != m.Points {
			changes = append(changes, class.MarkChange{
				Student: m.Student, Name: m.Name, Lab: m.Lab, Exercise: m.Exercise,
				Before: was, After: m.Points, Worth: m.Worth,
			})
		}
	}
	require.Equal(t.t, changes, preview.Changes)
	if t.random.IntN(4) == 0 {
		t.setRegrades(old, nil)
		require.Equal(t.t, before, t.board().Export(time.Time{}))
	}
}

// overrule sets a mark, or takes back the last one.
func (t *term) overrule(m *machine, slug string, ex format.Exercise) {
	if len(m.set) > 0 && t.random.IntN(2) == 0 {
		t.setMarks(m, m.set[:len(m.set)-1])
		return
	}
	set := class.SetMark{Lab: slug, Exercise: ex.ID, Points: pick(t, 0, 0.5, 1), Worth: ex.Worth(), Reason: "why not"}
	t.setMarks(m, append(slices.Clone(m.set), set))
	require.Equal(t.t, set.Points, t.mark(m, slug, ex.ID).Points)
}

// work lets a student take a hint, reveal the answer or make an attempt. The points that the screen announces and then
// shows must be those that the server gives afterwards.
func (t *term) work(m *machine, slug string, ex format.Exercise) {
	sheet := t.sheet(m, slug)
	done, err := sheet.Load()
	require.NoError(t.t, err)
	state, announced := done.Of(ex.ID), -1.0
	switch action := t.random.IntN(12); {
	case action == 0:
		state, err = sheet.Reveal(ex)
	case action < 3 && state.Hints < len(ex.Hints):
		_, state, err = sheet.Hint(ex)
	default:
		evidence := t.attempt(m, ex)
		result := sheet.Grade(ex, evidence)
		isNew := evidence.Answer != "" && state.Wrong(evidence.Answer) == state.Wrong("")
		if result.Passed() && isNew {
			announced = sheet.NextAnswer(ex, state)
		}
		state, err = sheet.Record(ex, evidence, result)
	}
	require.NoError(t.t, err)
	shown := sheet.Points(ex, state)
	t.submit(m, sheet)

	place := [3]string{m.person, slug, ex.ID}
	if t.began[place] == "" {
		t.began[place] = sheet.version
	}
	if ex.Predict == nil && t.began[place] != sheet.version {
		return // the machine does not know what the parts of a task and its hints were worth in the earlier version
	}
	mark := t.mark(m, slug, ex.ID)
	require.Equal(t.t, mark.Points, shown, "%+v", mark)
	if announced >= 0 {
		require.Equal(t.t, mark.Points, announced, "%+v", mark)
	}
}

func (t *term) attempt(m *machine, ex format.Exercise) exercise.Evidence {
	e := exercise.Evidence{Time: t.now().Add(time.Duration(m.id[0]))}
	if ex.Predict != nil {
		e.Answer = pick(t, keys...)
	}
	for range ex.Checks() {
		e.Checks = append(e.Checks, exercise.Sample{Read: true, File: pick(t, "done", "done", "open")})
	}
	return e
}

// compareScreens checks what each student's machine shows for each exercise.
func (t *term) compareScreens() {
	for _, m := range t.students {
		for _, slug := range slugs {
			sheet := t.sheet(m, slug)
			done, err := sheet.Load()
			require.NoError(t.t, err)
			for _, ex := range t.exercises(slug) {
				mark := m.standing.Mark(slug, ex.ID)
				require.Equal(t.t, mark.Points, sheet.Points(ex, done.Of(ex.ID)), "%+v", mark)
			}
		}
	}
}

// compareViews checks that the marks add up to the same totals in the roster, the assignments and all exports.
func (t *term) compareViews() {
	b := t.board()
	export := b.Export(t.now())
	require.Equal(t.t, b.View().Students, export.Students)
	book, moodle, canvas := t.table("gradebook", export), t.table("moodle", export), t.table("canvas", export)
	columns := len(export.Columns)
	possible := t.sum(canvas[1][5:]...)
	var maxima []string
	for _, found := range regexp.MustCompile(`\(of (\d+)\)`).FindAllStringSubmatch(strings.Join(moodle[0], " "), -1) {
		maxima = append(maxima, found[1])
	}
	require.Equal(t.t, possible, t.sum(maxima...))
	for i, row := range export.Students {
		totals := map[string]float64{"marks": t.counted(b.Marks(row.ID))}
		for _, p := range row.Labs {
			totals["labs"] += p.Points
		}
		due, worth := row.Points, float64(row.Worth) // without what is not due yet
		for _, d := range b.Due(row.ID) {
			totals["assignments"] += d.Points
			if d.Due.After(t.now()) {
				due, worth = cents(due-d.Points), worth-float64(d.Worth)
			}
		}
		for view, total := range totals {
			require.Equal(t.t, row.Points, cents(total), "%s of student %s", view, row.ID)
		}
		for view, total := range map[string]float64{
			"gradebook": t.sum(book[i+1][4]), "its columns": t.sum(book[i+1][6 : 6+columns]...),
			"Moodle's columns": t.sum(moodle[i+1][3 : 3+columns]...), "Canvas's columns": t.sum(canvas[i+2][5:]...),
		} {
			require.Equal(t.t, due, cents(total), "%s of student %s", view, row.ID)
		}
		require.Equal(t.t, []string{row.Email, row.Email}, []string{moodle[i+1][0], canvas[i+2][3]})
		require.Equal(t.t, worth, t.sum(book[i+1][5]))
		require.Equal(t.t, worth, t.graded(canvas[1][5:], canvas[i+2][5:]))
		require.InDelta(t.t, 100*due/max(1, worth), t.sum(moodle[i+1][2]), 0.0051)
	}
}

// graded returns the possible points of the columns in which a student has a grade.
func (t *term) graded(possible, cells []string) (sum float64) {
	for i, cell := range cells {
		if !isUngraded(cell) {
			sum += t.sum(possible[i])
		}
	}
	return sum
}

func isUngraded(cell string) bool { return cell == "" || cell == "EX" || cell == "excused" }

// counted returns the sum of the marks that count. The students of a term are honest, so none may be doubtful.
func (t *term) counted(marks []board.Mark) (sum float64) {
	for _, m := range marks {
		require.False(t.t, m.Judged.Doubtful(), "%+v", m)
		require.True(t.t, m.Points >= 0 && m.Points <= float64(m.Worth), "%+v", m)
		if m.Counts {
			ex, _ := t.find(t.version(m.Lab), m.Exercise)
			require.Equal(t.t, ex.Worth(), m.Worth)
			sum += m.Points
		}
	}
	return sum
}

func (t *term) table(name string, export board.Export) [][]string {
	f, _ := gradebook.Find(name)
	var text strings.Builder
	_, err := f.Write(&text, export)
	require.NoError(t.t, err)
	lines, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(text.String(), "\ufeff"))).ReadAll()
	require.NoError(t.t, err)
	return lines
}

// sum adds up the cells of a table that have a grade.
func (t *term) sum(cells ...string) (sum float64) {
	for _, cell := range slices.DeleteFunc(slices.Clone(cells), isUngraded) {
		v, err := strconv.ParseFloat(cell, 64)
		require.NoError(t.t, err)
		sum += v
	}
	return sum
}
