package member

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// The last attempt at a task that is not passed yet waits on disk as a submission of its own, which claims nothing.
// The next attempt replaces it.

func attemptsFolder(m client.Member) string { return filepath.Join(stateFolder(), "attempts", m.ID) }

func attemptFile(m client.Member, lab, id string) string {
	return filepath.Join(attemptsFolder(m), lab, id+".json")
}

// KeepAttempt stores evidence with the source of an attempt, for the learner's class. Without a class, it does
// nothing. An attempt with the same files as the last one keeps the earlier time.
func KeepAttempt(evidence []byte, worth int) error {
	m, err := client.LoadMember(File())
	if err != nil {
		return nil //nolint:nilerr // submitting reports a membership that cannot be read
	}
	packed, err := class.Pack(evidence)
	if err != nil {
		return fmt.Errorf("save the attempt: %w", err)
	}

	e := unpacked(packed)
	s := class.Submission{
		Version: class.Version, Key: secret.Key(), Lab: e.Lab, Time: e.Time.UTC(),
		Exercises: map[string]class.Exercise{e.Exercise: {Worth: worth}},
		Attempts:  map[string]class.Evidence{e.Exercise: packed},
	}
	if s.Check() != nil {
		return nil //nolint:nilerr // no class accepts this lab, which submitting reports
	}
	last, found := lastAttempt(m, e.Lab, e.Exercise)
	if found && slices.Equal(unpacked(last.Attempts[e.Exercise]).Source, e.Source) {
		return nil
	}
	return saveAttempt(m, e.Exercise, s)
}

// NoteFailure adds the checks that have failed to the last attempt at a task, if one waits for the learner's class.
func NoteFailure(lab, id string, failed []string) error {
	m, err := client.LoadMember(File())
	if err != nil {
		return nil //nolint:nilerr // submitting reports a membership that cannot be read
	}
	s, found := lastAttempt(m, lab, id)
	e := unpacked(s.Attempts[id])
	if !found || slices.Equal(e.Failed, failed) {
		return nil
	}

	e.Failed = failed
	text, err := json.Marshal(e)
	if err != nil {
		return fmt.Errorf("save the attempt: %w", err)
	}
	if s.Attempts[id], err = class.Pack(text); err != nil {
		return nil //nolint:nilerr // the files fill the submission, and they matter more
	}
	s.Key = secret.Key()
	s.Time = s.Time.Add(time.Millisecond) // a class keeps the newer one, and may have the attempt already
	return saveAttempt(m, id, s)
}

func saveAttempt(m client.Member, id string, s class.Submission) error {
	text, err := json.Marshal(s)
	if err == nil {
		err = client.WritePrivate(attemptFile(m, s.Lab, id), text)
	}
	if err != nil {
		return fmt.Errorf("save the attempt: %w", err)
	}
	return nil
}

// DropAttempt removes the last attempt at a task, because newer evidence has its source.
func DropAttempt(lab, id string) {
	if m, err := client.LoadMember(File()); err == nil && class.ID(lab) && class.ID(id) {
		_ = os.Remove(attemptFile(m, lab, id)) // a class prefers a pass anyway
	}
}

func lastAttempt(m client.Member, lab, id string) (class.Submission, bool) {
	return readAttempt(attemptFile(m, lab, id))
}

func readAttempt(file string) (s class.Submission, found bool) {
	text, err := userfile.ReadRegular(file, userfile.Data)
	found = err == nil && json.Unmarshal(text, &s) == nil && s.Check() == nil // the next attempt repairs it
	return s, found
}

// LastAttempts returns the attempts that wait for the given labs, or for all labs.
func LastAttempts(m client.Member, names []string) (all []class.Submission) {
	files, _ := fs.Glob(os.DirFS(attemptsFolder(m)), "*/*.json") // the pattern is valid
	for _, file := range files {
		s, found := readAttempt(filepath.Join(attemptsFolder(m), file))
		if found && (len(names) == 0 || slices.Contains(names, s.Lab)) {
			all = append(all, s)
		}
	}
	return all
}

// queueAttempts adds the last attempts in the given labs, or in all labs, to the student's queue, each once.
func queueAttempts(m client.Member, q outbox.Queue, names []string) error {
	memory := q.Memory()
	for _, s := range LastAttempts(m, names) {
		for id := range s.Attempts {
			name := s.Lab + "/" + id // which no lab can have
			if memory[name].State == s.Key {
				continue
			}
			if err := q.Add(s); err != nil {
				return err
			}

			memory[name] = outbox.Remembered{State: s.Key}
			if err := q.Remember(memory); err != nil {
				return err
			}
		}
	}
	return nil
}

// isOutdated reports whether a queued submission is an attempt that a newer one or a pass has replaced.
func isOutdated(m client.Member, s class.Submission) bool {
	for id := range s.Attempts {
		if last, _ := lastAttempt(m, s.Lab, id); last.Key != s.Key {
			return true
		}
	}
	return false
}
