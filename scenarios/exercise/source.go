package exercise

import (
	"encoding/json"
	"errors"
	"fmt"
)

// Limits of the Source of evidence.
const (
	MaxSource      = 64 << 10 // bytes of all names and texts
	MaxSourceFiles = 100
)

// SourceFile is a file of a learner's program.
type SourceFile struct {
	Name string `json:"name"`
	Text string `json:"text,omitempty"`
	// Omitted is why the text is missing, or "".
	Omitted string `json:"omitted,omitempty"`
	// Encoding is the one that the text was converted from, or "" for a file in UTF-8.
	Encoding string `json:"encoding,omitempty"`
}

// Size returns the number of bytes that count towards MaxSource.
func (f SourceFile) Size() int { return len(f.Name) + len(f.Text) + len(f.Omitted) + len(f.Encoding) }

// ErrNoSource means that evidence is not about a program, or is from a version of ddsctl that submits no source.
var ErrNoSource = errors.New("the evidence contains no source")

// SourceIn returns the program in evidence that is encoded as JSON. It returns an error if that exceeds the limits.
func SourceIn(evidence []byte) ([]SourceFile, error) {
	var e struct {
		Source json.RawMessage `json:"source"`
	}
	if err := json.Unmarshal(evidence, &e); err != nil {
		return nil, fmt.Errorf("read the evidence: %w", err)
	}
	tooLarge := fmt.Errorf("the source has more than %d KiB or %d files", MaxSource>>10, MaxSourceFiles)
	if len(e.Source) > 8*MaxSource { // JSON needs up to six bytes for one
		return nil, tooLarge
	}
	var files []SourceFile
	if len(e.Source) > 0 {
		if err := json.Unmarshal(e.Source, &files); err != nil {
			return nil, fmt.Errorf("read the source: %w", err)
		}
	}
	size := 0
	for _, f := range files {
		size += f.Size()
	}
	switch {
	case len(files) == 0:
		return nil, ErrNoSource
	case len(files) > MaxSourceFiles || size > MaxSource:
		return nil, tooLarge
	}
	return files, nil
}
