package study

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/class/classlabs"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/base/files/userfile"
	"github.com/ddsctl/ddsctl/internal/base/files/wholefile"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// route is a way through the catalogue, as it is stored.
type route string

const (
	shortPath route = "short"
	wholeBook route = "book"
)

func (r route) String() string {
	if r == shortPath {
		return "the short path"
	}
	return "the whole book"
}

func (r route) other() route {
	if r == shortPath {
		return wholeBook
	}
	return shortPath
}

// stop is a lab of the catalogue with the learner's progress in its lesson.
type stop struct {
	labs.Entry
	done, steps int // 0 steps if the learner has not begun it
}

func (s stop) finished() bool { return s.steps > 0 && s.done == s.steps }

// path is the learner's way through the catalogue.
type path struct {
	route   route
	chosen  bool // by the learner
	all     []stop
	watched []string // the labs whose recordings the learner has seen
}

func routeFile() string { return filepath.Join(xdg.StateHome, "ddsctl", "path") }

// loadPath returns the learner's path. Until they choose one, it is the short path, unless they have begun another lab.
func loadPath(ctx context.Context, store progress.Store) (path, error) {
	entries, err := classlabs.Catalogue()
	if err != nil {
		return path{}, err
	}
	p := path{route: shortPath, watched: watchedRecordings()}
	for _, e := range entries {
		s := stop{Entry: e}
		done, err := store.Load(e.Slug)
		if err != nil {
			return p, err
		}
		if len(done.Steps) > 0 {
			if lab, err := workspace.Read(ctx, e.Slug); err == nil { // its own lesson reports the error
				steps := stepsOf(lab)
				s.done, s.steps = len(steps)-len(stepsLeft(steps, done)), len(steps)
			}
			if !e.ShortPath {
				p.route = wholeBook
			}
		}
		p.all = append(p.all, s)
	}
	text, _ := userfile.ReadRegular(routeFile(), userfile.Text) // without it, the learner is asked again
	if r := route(strings.TrimSpace(string(text))); r == shortPath || r == wholeBook {
		p.route, p.chosen = r, true
	}
	return p, ctx.Err()
}

func (p path) save() error {
	err := os.MkdirAll(filepath.Dir(routeFile()), 0o700)
	if err == nil {
		err = wholefile.Put(routeFile(), 0o600, []byte(string(p.route)+"\n"))
	}
	if err != nil {
		return fmt.Errorf("remember your path: %w", err)
	}
	return nil
}

// stops returns the labs of a route.
func (p path) stops(r route) []stop {
	return slices.DeleteFunc(slices.Clone(p.all), func(s stop) bool { return r == shortPath && !s.ShortPath })
}

// next returns the next lab of the path that is not finished, or "" if there is none. It prefers labs after the given
// one and, without one, a lab that the learner has begun.
func (p path) next(after string) string {
	at := slices.IndexFunc(p.all, func(s stop) bool { return s.Slug == after }) + 1
	open := slices.DeleteFunc(slices.Concat(p.all[at:], p.all[:at]), func(s stop) bool {
		return s.finished() || s.Slug == after || p.route == shortPath && !s.ShortPath
	})
	if len(open) == 0 {
		return ""
	}
	if begun := slices.IndexFunc(open, func(s stop) bool { return s.steps > 0 }); after == "" && begun >= 0 {
		return open[begun].Slug
	}
	return open[0].Slug
}

// unfinishedAmong returns the running lab that the learner most likely wants to work on, or "" if there is none with an
// unfinished lesson. Among several labs, one that was started under another name counts only if it is the default.
func (p path) unfinishedAmong(running []workspace.Lab) string {
	if l, ok := workspace.Only(running); ok {
		running = []workspace.Lab{l}
	}
	isUp := func(slug string) bool {
		return slices.ContainsFunc(running, func(l workspace.Lab) bool {
			meant := l.Name == slug || len(running) == 1
			return l.Slug == slug && meant && slices.ContainsFunc(l.Nodes(), engine.Container.Running)
		})
	}
	up := slices.DeleteFunc(slices.Clone(p.all), func(s stop) bool { return !isUp(s.Slug) })
	return path{route: wholeBook, all: up}.next("")
}

// place returns the name of a lab, with its number if it is on the path. A learner's first lab gets no number
// above 1, which would suggest that they have missed one.
func (p path) place(slug string) string {
	stops := p.stops(p.route)
	begunAnother := slices.ContainsFunc(p.all, func(s stop) bool { return s.Slug != slug && s.steps > 0 })
	if at := slices.IndexFunc(stops, func(s stop) bool { return s.Slug == slug }); at == 0 || at > 0 && begunAnother {
		return fmt.Sprintf("lab %d of %d: %s", at+1, len(stops), slug)
	}
	return slug
}

// listed is the number of labs that an overview lists, so that it fits on a small screen.
const listed = 8

// overview lists the labs of the path around the next one, in Markdown.
func (p path) overview(next string) string {
	stops := p.stops(p.route)
	finished := finishedLessons(stops).done
	var b strings.Builder
	fmt.Fprintf(&b, "\nYou have finished %d of the %d labs of **%s**.\n\n", finished, len(stops), p.route)
	at := slices.IndexFunc(stops, func(s stop) bool { return s.Slug == next })
	first := max(min(at-2, len(stops)-listed), 0)
	for i, s := range stops[first:min(first+listed, len(stops))] {
		name, state := s.Slug, ""
		switch {
		case s.finished():
			state = " *(finished)*"
		case s.steps > 0:
			state = fmt.Sprintf(" *(%d of %d steps)*", s.done, s.steps)
		}
		if s.Slug == next {
			name = "**next: " + name + "**"
		}
		fmt.Fprintf(&b, "%d. %s%s: %s\n", first+i+1, name, state, s.Title)
	}
	return b.String()
}

func finishedLessons(stops []stop) tally {
	var lessons tally
	for _, s := range stops {
		lessons = lessons.with(s.finished())
	}
	return lessons
}

// Invitation returns the words that introduce `ddsctl learn`: whether the learner starts or continues, and where.
func Invitation(ctx context.Context) (string, error) {
	p, err := loadPath(ctx, progress.New("", nil))
	if err != nil {
		return "", err
	}
	if !slices.ContainsFunc(p.all, func(s stop) bool { return s.steps > 0 }) {
		return "To learn step by step, open the course and your first lesson:", nil
	}
	lessons := finishedLessons(p.stops(p.route))
	text := fmt.Sprintf("You have finished %d of the %d labs of %s.\n", lessons.done, lessons.of, p.route)
	if next := p.next(""); next != "" {
		return text + "Continue with " + next + ":", nil
	}
	return text + "Choose what comes next:", nil
}
