package course

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/learn/curriculum"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/userfile"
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
	return "the full course"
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
	done, steps int  // 0 steps if the learner has not begun it
	ended       bool // the learner has reached the last step, but may have left a task for later
	recorded    bool // ddsctl has a recording of the lesson
	watched     bool // the learner has seen that to its end
}

func (s stop) finished() bool { return s.steps > 0 && s.done == s.steps }

// path is the learner's way through the catalogue.
type path struct {
	route    route
	chosen   bool   // by the learner
	all      []stop // in the order of the course
	project  tally  // the rounds of the final project
	edition  int    // of the learner's book
	noEngine bool   // only recordings can be watched
}

func routeFile() string { return filepath.Join(xdg.StateHome, "ddsctl", "path") }

// loadPath returns the learner's path. Until they choose one, it is the short path, unless they have begun another lab.
func loadPath(ctx context.Context, store progress.Store) (path, error) {
	entries, err := handout.Catalogue()
	if err != nil {
		return path{}, err
	}
	p, watched := path{route: shortPath, edition: Edition()}, watchedRecordings()
	for _, e := range curriculum.Sorted(entries) {
		s := stop{Entry: e, watched: slices.Contains(watched, e.Slug)}
		s.recorded = builtin.Has(e.Slug) && e.ClassVersion == ""
		done, err := store.Load(e.Slug)
		if err != nil {
			return p, err
		}
		if len(done.Steps) > 0 {
			if lab, err := workspace.Read(ctx, e.Slug); err == nil { // its own lesson reports the error
				steps := lessonrun.StepsOf(lab)
				s.done, s.steps = len(steps)-len(lessonrun.StepsLeft(steps, done)), len(steps)
				s.ended = lessonrun.HasEnded(steps, done)
			}
			if !e.ShortPath {
				p.route = wholeBook
			}
		}
		p.all = append(p.all, s)
	}

	if p.project, err = projectRounds(ctx); err != nil {
		return p, err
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
		err = atomicfile.Put(routeFile(), 0o600, []byte(string(p.route)+"\n"))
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

// next returns the lab with which the learner continues, or "" at the end of the path.
func (p path) next() string { return p.nextAmong(p.stops(p.route)) }

// nextAmong is like next for some labs. Without an engine, only recordings that are still to be watched count.
func (p path) nextAmong(stops []stop) string {
	stages := map[string]curriculum.Stage{}
	for _, s := range stops {
		switch {
		case s.ended, p.noEngine && (s.watched || !s.recorded):
			stages[s.Slug] = curriculum.Ended
		case s.steps > 0:
			stages[s.Slug] = curriculum.Begun
		default:
			stages[s.Slug] = curriculum.New
		}
	}
	return curriculum.Next(stages)
}

// after returns the path as it will be when the learner has reached the end of a lesson.
func (p path) after(slug string) path {
	p.all = slices.Clone(p.all)
	if at := indexOf(p.all, slug); at >= 0 {
		p.all[at].ended = true
	}
	return p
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
	return p.nextAmong(up)
}

// place returns the name of a lab, with its number if it is on the path. A learner's first lab gets no number
// above 1, which would suggest that they have missed one.
func (p path) place(slug string) string {
	stops := p.stops(p.route)
	begunAnother := slices.ContainsFunc(p.all, func(s stop) bool { return s.Slug != slug && s.steps > 0 })
	if at := indexOf(stops, slug); at == 0 || at > 0 && begunAnother {
		return fmt.Sprintf("lab %d of %d: %s", at+1, len(stops), slug)
	}
	return slug
}

// listed is the number of labs that an overview lists, so that it fits on a small screen.
const listed = 9

// overview lists the labs of the path around the next one, in Markdown.
func (p path) overview() string { return overviewOf(p.route.String(), p.stops(p.route), p.next()) }

// overviewOf is like overview for the labs of a route or a chapter, which has the given title.
func overviewOf(title string, stops []stop, next string) string {
	finished := finishedLessons(stops).done
	var b strings.Builder
	fmt.Fprintf(&b, "\nYou have finished %d of the %d labs of **%s**.\n\n", finished, len(stops), title)
	at := indexOf(stops, next)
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
	if next := p.next(); next != "" {
		return text + "Continue with " + next + ":", nil
	}
	if p.project.finished() {
		return text + "Your final project is finished, too. Look back, or choose another lab:", nil
	}
	return text + "Look back, and begin your final project:", nil
}
