// Package progress stores a learner's progress: attempts, hints, revealed answers and points. Each lab has one file
// below XDG_STATE_HOME. Files are written atomically, so that a crash loses nothing, and an older ddsctl keeps the data
// of a newer one.
package progress

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/adrg/xdg"
	"github.com/gofrs/flock"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Version is the version of the files that this package writes.
const Version = 1

// Attempt is one attempt at an exercise.
type Attempt struct {
	Time    time.Time `json:"time"`
	Answer  string    `json:"answer,omitempty"`
	Passed  bool      `json:"passed"`
	Points  float64   `json:"points"` // before the deduction for hints
	Verdict string    `json:"verdict"`
	// Asked is set for an answer to a question. Older versions left it out.
	Asked *Asked `json:"asked,omitempty"`
}

// Asked describes how a question was asked, which a class needs to grade the answer again.
type Asked struct {
	// LabVersion is that of a class's lab, and Seed that of a personal question.
	LabVersion string `json:"lab_version,omitempty"`
	Seed       string `json:"seed,omitempty"`
	// Hints is the number of hints that were taken before.
	Hints int `json:"hints,omitempty"`
	// Revealed is set if the answer was revealed before.
	Revealed bool `json:"revealed,omitempty"`
}

// Exercise is a learner's progress in one exercise.
type Exercise struct {
	Attempts []Attempt `json:"attempts,omitempty"`
	// Hints is the number of hints taken, and Paid the points that they cost.
	Hints int `json:"hints,omitempty"`
	Paid  int `json:"paid,omitempty"`
	// Revealed is when the learner revealed the answer. Passing the exercise later gives no points.
	Revealed *time.Time `json:"revealed,omitempty"`
	// Passed is when the exercise was first passed.
	Passed *time.Time `json:"passed,omitempty"`
	// Best contains the points of the best attempt, after the deduction for hints.
	Best float64 `json:"best"`
}

// Lab is a learner's progress in one lab.
type Lab struct {
	Version   int                  `json:"version"`
	Lab       string               `json:"lab"`
	Exercises map[string]*Exercise `json:"exercises"`
	// Steps are the IDs of the finished steps of the lab's lesson.
	Steps []string `json:"steps,omitempty"`
	// Begun are the IDs of all steps that the lesson had when the learner stopped, if it has been updated since. It is
	// nil again when the learner has finished another step.
	Begun []string `json:"-"`
	// Rest contains the fields of newer versions that this one does not know.
	Rest map[string]json.RawMessage `json:"-"`
}

// Of returns the progress in an exercise. It is empty if the exercise was never tried.
func (l Lab) Of(id string) Exercise {
	if e := l.Exercises[id]; e != nil {
		return *e
	}
	return Exercise{}
}

// Missing returns the exercises that must be passed before ex but have not been. A revealed answer counts like a passed exercise, because the learner has
// read the explanation.
func (l Lab) Missing(ex format.Exercise) []string {
	return slices.DeleteFunc(slices.Clone(ex.Needs), func(id string) bool { return l.Of(id).Passed != nil || l.Of(id).Revealed != nil })
}

// Store stores progress in a folder.
type Store struct {
	dir string
	now func() time.Time
}

// New returns the Store in dir, or in the user's own folder if dir is "". If now is nil, it uses time.Now.
func New(dir string, now func() time.Time) Store {
	if dir == "" {
		dir = filepath.Join(xdg.StateHome, "ddsctl", "progress")
	}
	if now == nil {
		now = time.Now
	}
	return Store{dir: dir, now: now}
}

func (s Store) path(lab string) string { return filepath.Join(s.dir, plain(lab)+".json") }

// plain reports whether a name is safe as a file name.
func plain(name string) string {
	name = strings.Map(func(r rune) rune {
		if r == '/' || r == '\\' || r == ':' || r < ' ' {
			return '_'
		}
		return r
	}, name)
	if strings.Trim(name, ".") == "" {
		return "_"
	}
	return name
}

// Load returns the progress in a lab, which is empty if there is no file. If a file cannot be read, Load returns an
// error and does not change the file.
func (s Store) Load(lab string) (Lab, error) {
	fresh := Lab{Version: Version, Lab: lab, Exercises: map[string]*Exercise{}}
	text, err := userfile.ReadRegular(s.path(lab), userfile.Data)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) { // for example if the home directory is /dev/null
		return fresh, nil
	}
	if err != nil {
		return fresh, fmt.Errorf("read your progress: %w", err)
	}
	loaded := fresh
	if err := json.Unmarshal(text, &loaded); err != nil {
		return fresh, hint.Wrap(fmt.Errorf("read your progress: %s: %w", s.path(lab), err), "fix the file, or move it away to start over")
	}
	if loaded.Version > Version {
		return fresh, hint.Wrap(fmt.Errorf("read your progress: %s was written by a newer ddsctl (version %d)", s.path(lab), loaded.Version), "update ddsctl")
	}
	if err := json.Unmarshal(text, &loaded.Rest); err != nil {
		return fresh, err
	}
	if loaded.Exercises == nil {
		loaded.Exercises = map[string]*Exercise{}
	}

	loaded.migrate()
	return loaded, nil
}

// Labs returns the sorted names of the labs with progress.
func (s Store) Labs() ([]string, error) {
	files, err := fs.Glob(os.DirFS(s.dir), "*.json")
	if err != nil {
		return nil, err
	}
	for i := range files {
		files[i] = strings.TrimSuffix(files[i], ".json")
	}
	return files, nil
}

// update changes the progress in a lab while it holds the lock of the file.
func (s Store) update(lab string, change func(*Lab) error) (Lab, error) {
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return Lab{}, hint.Wrap(fmt.Errorf("save your progress: %w", err), "set XDG_STATE_HOME to a writable folder")
	}
	guard := flock.New(s.path(lab) + ".lock")
	if err := guard.Lock(); err != nil {
		return Lab{}, fmt.Errorf("save your progress: %w", err)
	}
	defer func() { _ = guard.Unlock() }()
	loaded, err := s.Load(lab)
	if err != nil {
		return loaded, err
	}
	if err := change(&loaded); err != nil {
		return loaded, err
	}
	return loaded, s.save(loaded)
}

func (s Store) save(l Lab) error {
	whole := map[string]any{}
	for key, value := range l.Rest {
		whole[key] = value
	}
	whole["version"], whole["lab"], whole["exercises"] = Version, l.Lab, l.Exercises
	delete(whole, "steps")
	if len(l.Steps) > 0 {
		whole["steps"] = l.Steps
	}
	text, err := json.MarshalIndent(whole, "", "  ")
	if err != nil {
		return err
	}
	if err := atomicfile.Put(s.path(l.Lab), 0o600, append(text, '\n')); err != nil {
		return fmt.Errorf("save your progress: %w", err)
	}
	return nil
}

func (l *Lab) exercise(id string) *Exercise {
	if l.Exercises[id] == nil {
		l.Exercises[id] = &Exercise{}
	}
	return l.Exercises[id]
}

// Share returns the share of an exercise's points that an answer earns after a number of wrong ones. The first answer is a prediction, and the
// following ones are more and more guesses.
func Share(wrong int) float64 {
	if wrong >= maxAnswers {
		return 0
	}
	return 1 / float64(int(1)<<wrong)
}

// maxAnswers is the number of answers that can earn points.
const maxAnswers = 3

// Wrong returns how many different wrong answers were given to a question, without counting next itself. Giving the same answer again, for example after a
// measurement on a busy machine, is not another guess.
func (e Exercise) Wrong(next string) int {
	wrong := map[string]bool{}
	for _, a := range e.Attempts {
		if a.Answer != "" && !a.Passed && a.Answer != next {
			wrong[a.Answer] = true
		}
	}
	return len(wrong)
}

// Attempt stores an attempt. Its points are reduced by earlier wrong answers and the cost of hints, and are 0 if the answer was revealed before.
// The best attempt counts.
func (s Store) Attempt(lab, id string, a Attempt) (Exercise, error) {
	done, err := s.update(lab, func(l *Lab) error {
		e := l.exercise(id)
		a.Time = s.now().UTC()
		share := 1.0
		if a.Answer != "" { // a task is checked as often as necessary
			share = Share(e.Wrong(a.Answer))
		}
		e.Attempts = append(e.Attempts, a)
		earned := math.Max(0, math.Round(a.Points*share*100)/100-float64(e.Paid))
		if e.Revealed != nil {
			earned = 0
		}
		e.Best = math.Max(e.Best, earned)
		if a.Passed && e.Passed == nil {
			e.Passed = &a.Time
		}
		return nil
	})
	return done.Of(id), err
}

// ErrNoHint means that there are no more hints.
var ErrNoHint = errors.New("there are no more hints")

// Hint takes the next hint of an exercise and returns its number, starting at 1. Hints are free after the exercise has
// been passed.
func (s Store) Hint(lab string, ex format.Exercise) (number int, e Exercise, err error) {
	done, err := s.update(lab, func(l *Lab) error {
		e := l.exercise(ex.ID)
		if e.Hints >= len(ex.Hints) {
			return ErrNoHint
		}
		if e.Passed == nil {
			e.Paid += ex.Hints[e.Hints].Cost
		}
		e.Hints++
		number = e.Hints
		return nil
	})
	return number, done.Of(ex.ID), err
}

// Reveal records that the learner revealed the answer. This costs nothing after the exercise has been passed.
func (s Store) Reveal(lab, id string) (Exercise, error) {
	done, err := s.update(lab, func(l *Lab) error {
		e := l.exercise(id)
		if e.Revealed == nil && e.Passed == nil {
			now := s.now().UTC()
			e.Revealed = &now
		}
		return nil
	})
	return done.Of(id), err
}

// FinishStep records that the learner has finished a step of the lab's lesson.
func (s Store) FinishStep(lab, step string) error {
	_, err := s.update(lab, func(l *Lab) error {
		for _, id := range []string{step, updated} {
			if !slices.Contains(l.Steps, id) {
				l.Steps = append(l.Steps, id)
			}
		}
		return nil
	})
	return err
}

// ForgetSteps makes the lesson of a lab start from the beginning. Exercises keep their points.
func (s Store) ForgetSteps(lab string) error {
	_, err := s.update(lab, func(l *Lab) error {
		l.Steps = nil
		return nil
	})
	return err
}

// Reset deletes the progress in an exercise, or in the whole lab if id is "".
func (s Store) Reset(lab, id string) error {
	_, err := s.update(lab, func(l *Lab) error {
		if id == "" {
			clear(l.Exercises)
			l.Steps = nil
		} else {
			delete(l.Exercises, id)
		}
		return s.forgetEvidence(lab, id)
	})
	return err
}
