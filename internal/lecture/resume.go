package lecture

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/internal/lecture/web"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/lock"
)

// savedLecture is the file from which a lecture resumes.
type savedLecture struct {
	Outline   string       `json:"outline"`
	Time      time.Time    `json:"time"`
	Endpoints endpoints    `json:"endpoints"`
	OwnsLab   bool         `json:"owns_lab"` // the first one
	Owned     []string     `json:"owned,omitempty"`
	Position  position     `json:"position"`
	History   []checkpoint `json:"history"`
	Items     []progress   `json:"items"`
	Ballots   web.Ballots  `json:"ballots"`
	Complete  *bool        `json:"complete,omitempty"` // earlier versions have not stored it

	file string // from which it was loaded
}

// file returns where the lecture is saved.
func (l *lecture) file() string {
	return filepath.Join(xdg.StateHome, "ddsctl", "lectures", l.name+".json")
}

// lockFile waits until no other process gives the same lecture. Each would save its votes over those of the other.
func (l *lecture) lockFile(ctx context.Context, con *console.Console) (*lock.Lock, error) {
	return lock.Acquire(ctx, lock.Dir(), l.file(), func(other lock.Holder) {
		con.Say("process %d is giving this lecture already: end it to go on here, or press Ctrl-C", other.PID)
	})
}

// outline identifies the items and the letters of their choices, which saved positions and votes refer to.
func (l *lecture) outline() string {
	var b strings.Builder
	for _, it := range l.items {
		b.WriteString(it.outlineEntry())
	}
	return b.String()
}

const endOfEntry = "; "

func (it *item) outlineEntry() string {
	if it.isQuestion() {
		return fmt.Sprint(it.ID, it.question.Options) + endOfEntry
	}
	return it.ID + endOfEntry
}

// placesOf returns the present index of each item in an outline, or -1 for a demonstration that is no item any more.
// ok is false if an exercise has changed.
func (l *lecture) placesOf(outline string) (places []int, ok bool) {
	for next := 0; outline != ""; {
		at := slices.IndexFunc(l.items[next:], func(it *item) bool {
			return strings.HasPrefix(outline, it.outlineEntry())
		})
		switch {
		case at >= 0:
			outline = outline[len(l.items[next+at].outlineEntry()):]
			places = append(places, next+at)
			next += at + 1
		case strings.HasPrefix(outline, "show "):
			_, outline, _ = strings.Cut(outline, endOfEntry)
			places = append(places, -1)
		default:
			return nil, false
		}
	}
	return places, true
}

// rearrange moves the saved items to their places among count items. An update of ddsctl can change which
// demonstrations are part of a question.
func (s *savedLecture) rearrange(places []int, count int) {
	items := make([]progress, count)
	for i, at := range places {
		if at >= 0 {
			items[at] = s.Items[i]
		}
	}
	s.Items = items

	move := func(p position) position {
		if places[p.At] < 0 { // only a detour can have led there
			return position{At: max(0, places[p.From])}
		}
		p.At, p.From = places[p.At], max(0, places[p.From])
		return p
	}
	s.Position = move(s.Position)
	s.History = slices.DeleteFunc(s.History, func(c checkpoint) bool { return places[c.At] < 0 })
	for i, c := range s.History {
		s.History[i].position = move(c.position)
	}
}

// save hands the lecture to the saver if it has changed.
func (l *lecture) save() {
	revision := l.changes + l.hall.Received()
	if l.saver == nil || revision == l.saver.revision {
		return
	}

	s := savedLecture{
		Outline: l.outline(), Time: l.now(), Endpoints: l.endpoints,
		OwnsLab: slices.Contains(l.owned, l.parts[0].lab.Project.Name), Owned: l.owned,
		Position: l.position, History: slices.Clone(l.history), Ballots: l.hall.Ballots(),
		Complete: new(l.ended && l.isComplete()),
	}
	for _, it := range l.items {
		s.Items = append(s.Items, it.progress)
	}
	l.saver.put(s, revision)
}

// load reads a saved lecture, and checks that it fits this one.
func (l *lecture) load(file string) (s savedLecture, err error) {
	s.file = file
	text, err := userfile.ReadRegular(file, userfile.Data)
	if err != nil {
		return s, err
	}
	if err := json.Unmarshal(text, &s); err != nil {
		return s, err
	}
	places, fits := l.placesOf(s.Outline)
	if !fits || len(s.Items) != len(places) {
		return s, errors.New("the lab's questions have changed")
	}

	all := append([]checkpoint{{position: s.Position}}, s.History...)
	for i, p := range s.Items {
		all = append(all, checkpoint{position{At: i}, p.stage})
		if p.Outcome.Result != nil && (places[i] < 0 || !l.items[places[i]].isQuestion()) {
			return s, errDamaged
		}
	}
	for _, c := range all {
		if min(c.At, c.From, c.Page, c.Round) < 0 || max(c.At, c.From) >= len(places) || c.Round > poll.AfterAnswer {
			return s, errDamaged
		}
	}

	s.rearrange(places, len(l.items))
	return s, nil
}

var errDamaged = errors.New("its file is damaged")

func (l *lecture) resume(s savedLecture) {
	l.endpoints = s.Endpoints
	l.position = s.Position
	l.history = s.History
	l.stepped = s.Time
	l.cover = uncovered
	l.hall.Restore(s.Ballots)

	for i, it := range l.items {
		it.progress = s.Items[i]
		if r := it.Outcome.Result; r != nil {
			r.Question = it.question
		}

		// Earlier versions have credited every choice to the author, and reopened a round after the answer.
		it.show(it.Outcome)
		it.Earlier = s.Items[i].Earlier
		if it.isVoting() && it.isAnswered() {
			it.Round = poll.AfterAnswer
		}
	}
}
