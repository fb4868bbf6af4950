package classfile

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// Class is the class file. Every student can read it, so it has no names, numbers, extensions, excuses or tokens, and
// its labs are the assigned ones, with sealed answers.
type Class struct {
	Name string `json:"name"`
	// Made is when the class was created, which tells it from other classes.
	Made        time.Time          `json:"made"`
	Written     time.Time          `json:"written"`
	Assignments []class.Assignment `json:"assignments"`
	Labs        []Lab              `json:"labs,omitempty"`
	// Students has the IDs of the students by a hash of what they can type to join. The ID is "" if that fits several.
	Students map[string]string `json:"students,omitempty"`
}

// Lab is a lab of the instructor.
type Lab struct {
	class.Offer
	Archive []byte `json:"archive"`
}

// NewClass returns the class file for a class, without the archives of its labs.
func NewClass(from class.Overview, now time.Time) Class {
	c := Class{Name: from.Class, Made: from.Made, Written: now.UTC(), Students: map[string]string{}}
	for _, a := range from.Assignments {
		c.Assignments = append(c.Assignments, class.Assignment{
			Name: a.Name, Exercises: a.Exercises, LeftOut: a.LeftOut, Edition: a.Edition, Due: a.Due, Zone: a.Zone,
			Late: a.Late, WrongCost: a.WrongCost, Tries: a.Tries, Personal: a.Personal,
		})
	}
	for _, o := range handout.Assigned(from.Labs, from.Assignments) {
		c.Labs = append(c.Labs, Lab{Offer: o})
	}
	students := Enrolled(from.Students)
	for _, s := range students {
		c.add(s.ID, append(Spellings(s.Name), class.Fold(s.Email))...)
	}
	// Anybody could try all numbers, and so learn those of the others. Only students who need theirs get an entry.
	for _, s := range students {
		if s.Email == "" && c.Students[c.hash(Letters(s.Name))] == "" {
			c.add(s.ID, class.Fold(s.Number), class.Fold(s.Login), s.CanvasID)
		}
	}
	return c
}

// Enrolled returns the students who take part in a class, each once.
func Enrolled(records []class.Student) []class.Student {
	return slices.DeleteFunc(slices.Clone(records), func(s class.Student) bool {
		return s.Dropped || s.MergedInto != ""
	})
}

func (c Class) add(id string, texts ...string) {
	for _, text := range texts {
		if text == "" {
			continue
		}
		if other, taken := c.Students[c.hash(text)]; taken && other != id {
			c.Students[c.hash(text)] = ""
		} else {
			c.Students[c.hash(text)] = id
		}
	}
}

func (c Class) hash(text string) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%d %s", c.Made.UnixNano(), text))
	return hex.EncodeToString(sum[:12])
}

// Find returns the ID of the student with a name or an e-mail address.
func (c Class) Find(typed string) (string, error) {
	id, found := c.Students[c.hash(class.Fold(strings.TrimSpace(typed)))]
	if !found {
		id, found = c.Students[c.hash(Letters(typed))]
	}
	switch {
	case !found:
		return "", hint.Wrap(fmt.Errorf("%s has no student %q", c.Name, typed),
			"give --name your full name or email address, as it appears in your LMS; "+
				"if you have enrolled late, ask your instructor for a new file")
	case id == "":
		return "", hint.Wrap(fmt.Errorf("%q fits several students of %s", typed, c.Name),
			"give --name your e-mail address, or if your instructor's list has none, your number or login")
	}
	return id, nil
}

// Letters returns a name in the form in which it is compared with a file name: folded, and without spaces and
// punctuation, which course systems remove.
func Letters(name string) string {
	return strings.Map(func(r rune) rune {
		if isLetter(r) {
			return r
		}
		return -1
	}, class.Fold(name))
}

func isLetter(r rune) bool { return unicode.In(r, unicode.Letter, unicode.Number, unicode.Mark) }

// Spellings returns the [Letters] of a name with each of its words at the start, because either the given or the family
// name can come first.
func Spellings(name string) (all []string) {
	words := strings.Fields(name)
	for i := range words {
		all = append(all, Letters(strings.Join(slices.Concat(words[i:], words[:i]), " ")))
	}
	return all
}

// Encode returns the contents of the file.
func (c Class) Encode() ([]byte, error) { return encode(classFormat, maxClass, c) }

// ReadClass reads a class file.
func ReadClass(file io.Reader) (c Class, err error) {
	values, err := open(file, classFormat, maxClass)
	if err != nil {
		return c, err
	}
	if err := values.Decode(&c); err != nil {
		return c, damaged(err)
	}
	if _, err := values.Token(); !errors.Is(err, io.EOF) { // the checksum is at the end
		return c, ErrDamaged
	}
	for _, a := range c.Assignments {
		if err := a.Check(); err != nil {
			return c, damaged(err)
		}
	}
	for _, id := range c.Students {
		if id != "" && !class.StudentID(id) { // it becomes a part of paths
			return c, ErrDamaged
		}
	}
	return c.Migrated(), nil
}

// Migrated returns a loaded class with today's form of its assignments.
func (c Class) Migrated() Class {
	c.Assignments = slices.Clone(c.Assignments)
	for i, a := range c.Assignments {
		c.Assignments[i] = a.Migrated()
	}
	return c
}
