package server

import (
	"context"
	"errors"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// Tokens are the plain-text tokens of a class. The store contains only their hashes.
type Tokens struct {
	Instructor string `json:"instructor"`
	Join       string `json:"join"`
}

// unnamed is the name of a class that was created without one.
const unnamed = "Class"

// Prepare creates the class if it does not exist. If renew is set, it creates new tokens, which invalidates the old
// ones but keeps the students. made is false if the class already existed; its tokens are then unknown.
func Prepare(ctx context.Context, s *store.Store, name string, renew bool, now time.Time) (kept store.Class, tokens Tokens, made bool, err error) {
	kept, found, err := s.Class(ctx)
	if err != nil || found && !renew {
		return kept, Tokens{}, false, err
	}
	tokens = Tokens{Instructor: secret.Token(), Join: secret.Token()}
	fresh := kept
	if !found {
		fresh = store.Class{Name: unnamed, Made: now.UTC()}
	}
	if name != "" {
		fresh.Name = name
	}
	fresh.Instructor, fresh.Join, fresh.Tickets = secret.Hash(tokens.Instructor), secret.Hash(tokens.Join), []byte(secret.Token())
	stored, err := s.SetClass(ctx, fresh, found)
	switch {
	case err != nil:
		return store.Class{}, Tokens{}, false, err
	case stored:
		return fresh, tokens, true, nil
	}
	// Another server created the class first.
	if kept, found, err = s.Class(ctx); err == nil && !found {
		err = errors.New("the class was removed while it was being created")
	}
	return kept, Tokens{}, false, err
}

// Known reports whether these are the tokens of the class.
func (t Tokens) Known(c store.Class) bool { return c.Instructor.Is(t.Instructor) && c.Join.Is(t.Join) }
