package client

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// Member is a student's membership, as stored on the student's disk.
type Member struct {
	class.Joined
	Server string `json:"server"`
	Pin    string `json:"ca,omitempty"`
	// Others are further addresses at which the server is, or was.
	Others []string `json:"others,omitempty"`
	// ByHand disables automatic submissions.
	ByHand bool `json:"by_hand,omitempty"`
}

// ByFile reports whether the student has joined with a class file, and so has no server.
func (m Member) ByFile() bool { return m.Server == "" }

// ErrNoMember means that the student has not joined a class.
var ErrNoMember = errors.New("you have not joined a class")

// LoadMember reads the membership. It returns ErrNoMember if there is none.
func LoadMember(file string) (m Member, err error) {
	text, err := os.ReadFile(file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return m, hint.Wrap(ErrNoMember,
			"ddsctl class join LINK --name NAME, with the link or the file from your instructor")
	case err != nil:
		return m, fmt.Errorf("read your membership: %w", err)
	}
	if err := json.Unmarshal(text, &m); err != nil {
		return m, hint.Wrap(fmt.Errorf("read your membership in %s: %w", file, err), "ask your instructor for a new secret (ddsctl class roster --reset NAME)")
	}
	return m, nil
}

// Save stores the membership in a file that only its owner can read.
func (m Member) Save(file string) error {
	text, err := json.MarshalIndent(m, "", "  ")
	if err == nil {
		err = WritePrivate(file, append(text, '\n'))
	}
	if err != nil {
		return fmt.Errorf("save your membership: %w", err)
	}
	return nil
}

// WritePrivate writes a file atomically. Only its owner can read it.
func WritePrivate(file string, text []byte) error {
	dir := filepath.Dir(file)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return atomicfile.Put(file, 0o600, text)
}

// Open returns a client that acts as the student.
func (m Member) Open() (*Client, error) {
	return New(Link{Server: m.Server, Pin: m.Pin}, m.ID+"."+m.Secret)
}
