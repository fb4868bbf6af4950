package lecture

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/plural"
)

const (
	// sameSitting is how long resuming is the default. After that, the saved lecture was probably a rehearsal.
	sameSitting = 3 * time.Hour
	maxOffered  = 9
)

// offerToResume continues the last lecture or one that was set aside, if the lecturer wants that. No vote is
// overwritten either way.
func (l *lecture) offerToResume(ctx context.Context, con *console.Console) error {
	last, err := l.load(l.file())
	isUnreadable := err != nil && !errors.Is(err, fs.ErrNotExist)
	if isUnreadable {
		con.Warn(fmt.Sprintf("the last lecture cannot be resumed: %v", err))
	}

	var offered []savedLecture
	if err == nil {
		l.inherit(last)
		offered = append(offered, last)
	}
	offered = slices.DeleteFunc(append(offered, l.loadSetAside()...), func(s savedLecture) bool {
		return !s.hasBegun() || l.wasComplete(s)
	})
	chosen, err := l.chooseAmong(ctx, con, offered[:min(len(offered), maxOffered)])
	if err != nil {
		return err
	}

	if chosen != nil && chosen.file == l.file() {
		l.resume(*chosen)
		return nil
	}
	if isUnreadable || last.hasResults() {
		err = l.setAside(con)
	}
	if chosen == nil {
		return nil // a file that cannot be moved cannot be replaced either, and the slides warn of that
	}

	if err == nil {
		err = os.Rename(chosen.file, l.file())
	}
	if err != nil {
		return hint.Wrap(fmt.Errorf("resume the lecture: %w", err), "make %s writable", filepath.Dir(l.file()))
	}
	l.resume(*chosen)
	return nil
}

// inherit takes over what outlasts a lecture: the projector's open page, and the labs that a killed one has left.
func (l *lecture) inherit(last savedLecture) {
	l.endpoints.Projector = last.Endpoints.Projector
	l.owned = last.Owned
	if last.OwnsLab {
		l.owned = append(l.owned, l.parts[0].lab.Project.Name)
	}
}

// hasResults reports whether anybody has voted, or anything was shown that another lecture would not repeat.
func (s savedLecture) hasResults() bool {
	hasOutcome := func(p progress) bool { return p.Outcome.Source != "" || p.Outcome.Result != nil }
	return len(s.Ballots.Votes) > 0 || slices.ContainsFunc(s.Items, hasOutcome)
}

func (s savedLecture) hasBegun() bool { return len(s.History) > 0 || s.hasResults() }

// wasComplete reports whether the lecturer has ended a saved lecture after its last slide.
func (l *lecture) wasComplete(s savedLecture) bool {
	if s.Complete != nil {
		return *s.Complete
	}

	it, wasKilled := l.items[s.Position.At], s.OwnsLab || len(s.Owned) > 0
	isShown := s.Items[s.Position.At].Phase == resolved || it.curve != nil
	return it == l.agenda[len(l.agenda)-1] && isShown && !wasKilled
}

// chooseAmong asks which lecture to resume. It returns nil for a new one.
func (l *lecture) chooseAmong(
	ctx context.Context, con *console.Console, offered []savedLecture,
) (*savedLecture, error) {
	if len(offered) == 0 {
		return nil, nil
	}

	var keys []string
	var prompt string
	usual := l.defaultAmong(offered)
	isDefault := usual >= 0
	if len(offered) == 1 {
		con.Say("a lecture %s.", l.describe(offered[0]))
		keys, prompt = []string{console.KeyYes}, "Resume it at the same addresses? [y/N] "
		if isDefault {
			prompt = "Resume it at the same addresses? [Y/n] "
		}
	} else {
		for i, s := range offered {
			keys = append(keys, strconv.Itoa(i+1))
			con.Say("%s: %s.", keys[i], l.describe(s))
		}
		prompt = "Resume which one? [its number, Enter or n: start a new lecture] "
		if isDefault {
			prompt = "Resume which one? [its number, Enter: " + keys[usual] + ", n: start a new lecture] "
		}
	}

	key, err := con.Choose(ctx, prompt, append(keys, console.KeyNo)...)
	switch at := slices.Index(keys, key); {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case err != nil:
		return nil, console.CannotAsk("run the lecture again, and answer its question")
	case at >= 0:
		return &offered[at], nil
	case key == console.KeyEnter && isDefault:
		return &offered[usual], nil
	}
	return nil, nil
}

// defaultAmong returns the index of the lecture that Enter resumes, or -1. That is the latest one of this sitting that
// has results, because a later one without any was probably started by mistake.
func (l *lecture) defaultAmong(offered []savedLecture) int {
	isRecent := func(s savedLecture) bool { return l.now().Sub(s.Time) < sameSitting }
	if at := slices.IndexFunc(offered, func(s savedLecture) bool { return isRecent(s) && s.hasResults() }); at >= 0 {
		return at
	}
	return slices.IndexFunc(offered, isRecent)
}

func (l *lecture) describe(s savedLecture) string {
	return fmt.Sprintf("stopped on %s at %q, with %s", s.Time.Local().Format("2 January, 15:04"),
		l.items[s.Position.At].Title, plural.Count(len(s.Ballots.Votes), "voter"))
}

// setAside keeps the saved lecture from being overwritten.
func (l *lecture) setAside(con *console.Console) error {
	for at := l.now(); ; at = at.Add(time.Second) {
		name := l.file() + "." + at.Format(fileTime)
		if _, err := os.Lstat(name); err == nil {
			continue
		}

		err := os.Rename(l.file(), name)
		if err == nil {
			con.Say("the last lecture's votes are kept in %s", name)
		}
		return err
	}
}

// loadSetAside returns the lectures that were set aside and still fit this one, the latest first.
func (l *lecture) loadSetAside() (all []savedLecture) {
	folder, name := filepath.Split(l.file())
	entries, _ := os.ReadDir(folder) // without it, nothing was set aside
	for _, entry := range entries {
		stamp, isOwn := strings.CutPrefix(entry.Name(), name+".")
		if _, err := time.Parse(fileTime, stamp); !isOwn || err != nil {
			continue
		}
		if s, err := l.load(filepath.Join(folder, entry.Name())); err == nil {
			all = append(all, s)
		}
	}

	slices.SortStableFunc(all, func(a, b savedLecture) int { return b.Time.Compare(a.Time) })
	return all
}

// keepVotesIfComplete exports the votes of a lecture that will not be resumed, because no key can do so afterwards.
func (l *lecture) keepVotesIfComplete(con *console.Console) {
	if !l.ended || !l.isComplete() || len(l.hall.Ballots().Votes) == 0 {
		return
	}

	path, err := l.writeCSV(filepath.Dir(l.file()))
	if err != nil {
		con.Warn(fmt.Sprintf("the votes were not exported: %v", err))
		return
	}
	con.Say("the votes are in %s", path)
}
