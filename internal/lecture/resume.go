package lecture

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/lecture/web"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// sameSitting is how long resuming is the default. After that, the saved lecture was probably a rehearsal.
const sameSitting = 3 * time.Hour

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
}

// file returns where the lecture is saved.
func (l *lecture) file() string {
	return filepath.Join(xdg.StateHome, "ddsctl", "lectures", l.name+".json")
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

// save hands the lecture to the saver if it has changed. Before its first step, there is nothing to resume.
func (l *lecture) save() {
	revision := l.changes + l.hall.Received()
	if l.saver == nil || revision == l.saver.revision || (l.stepped.IsZero() && len(l.history) == 0) {
		return
	}

	s := savedLecture{
		Outline: l.outline(), Time: l.now(), Endpoints: l.endpoints,
		OwnsLab: slices.Contains(l.owned, l.parts[0].lab.Project.Name), Owned: l.owned,
		Position: l.position, History: slices.Clone(l.history), Ballots: l.hall.Ballots(),
	}
	for _, it := range l.items {
		s.Items = append(s.Items, it.progress)
	}
	l.saver.put(s, revision)
}

// load reads the saved lecture, and checks that it fits this one.
func (l *lecture) load() (s savedLecture, err error) {
	text, err := userfile.ReadRegular(l.file(), userfile.Data)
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
		if min(c.At, c.From, c.Page, c.Round) < 0 || max(c.At, c.From) >= len(places) || c.Round > 1 {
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
	}
}

// offerToResume continues a saved lecture if the lecturer wants that. Otherwise its votes are kept in another file.
func (l *lecture) offerToResume(ctx context.Context, con *console.Console) error {
	s, err := l.load()
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		con.Warn(fmt.Sprintf("the last lecture cannot be resumed: %v", err))
		l.setAside(con)
		return nil
	}

	l.owned = s.Owned
	if s.OwnsLab {
		l.owned = append(l.owned, l.parts[0].lab.Project.Name)
	}
	con.Say("the lecture of %s stopped at %q, with %s.", s.Time.Local().Format("2 January, 15:04"),
		l.items[s.Position.At].Title, plural.Count(len(s.Ballots.Votes), "voter"))

	const question = "Resume it at the same addresses?"
	var agreed bool
	if l.now().Sub(s.Time) < sameSitting {
		agreed = con.Propose(ctx, question)
	} else if agreed, err = con.Confirm(ctx, question, "run the lecture without redirecting it"); err != nil {
		return err
	}

	switch {
	case agreed:
		l.resume(s)
	case ctx.Err() == nil && len(s.Ballots.Votes) > 0:
		l.setAside(con)
	}
	return ctx.Err()
}

// setAside keeps the saved lecture from being overwritten.
func (l *lecture) setAside(con *console.Console) {
	name := l.file() + "." + l.now().Format(fileTime)
	if os.Rename(l.file(), name) == nil { // otherwise it cannot be replaced either, and the slides say so
		con.Say("its votes are kept in %s", name)
	}
}
