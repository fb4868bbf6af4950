package progress

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// KeepEvidence stores the evidence of a passed exercise, so that it can be graded again or submitted. It replaces
// earlier evidence.
func (s Store) KeepEvidence(lab, id string, evidence []byte) error {
	file := s.evidence(lab, id)
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return fmt.Errorf("save the evidence: %w", err)
	}
	if err := atomicfile.Put(file, 0o600, evidence); err != nil {
		return fmt.Errorf("save the evidence: %w", err)
	}
	return nil
}

// Evidence returns the stored evidence of an exercise, or nil if there is none.
func (s Store) Evidence(lab, id string) ([]byte, error) {
	text, err := userfile.ReadRegular(s.evidence(lab, id), userfile.Data)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the evidence: %w", err)
	}
	return text, nil
}

func (s Store) evidence(lab, id string) string {
	return filepath.Join(s.dir, "evidence", plain(lab), plain(id)+".json")
}

// forgetEvidence deletes the evidence of an exercise, or of the whole lab if id is "".
func (s Store) forgetEvidence(lab, id string) error {
	if id == "" {
		return os.RemoveAll(filepath.Join(s.dir, "evidence", plain(lab)))
	}
	return os.RemoveAll(s.evidence(lab, id))
}
