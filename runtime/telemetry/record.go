package telemetry

import (
	"encoding/json"
	"fmt"
	"io"
	"iter"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

// A recording contains one Snapshot per line, as JSON. This is what `ddsctl lab watch -o json` prints.

// Write adds a Snapshot to a recording.
func Write(w io.Writer, s Snapshot) error {
	if err := json.NewEncoder(w).Encode(s); err != nil {
		return fmt.Errorf("record a snapshot: %w", err)
	}
	return nil
}

// Read yields the Snapshots of a recording. It ends with an error at the first invalid line.
func Read(r io.Reader) iter.Seq2[Snapshot, error] {
	return func(yield func(Snapshot, error) bool) {
		n := 0
		for line, err := range userfile.Lines(r) {
			if err != nil {
				yield(Snapshot{}, fmt.Errorf("read the recording: %w", err))
				return
			}
			n++
			if len(line) == 0 {
				continue
			}
			var s Snapshot
			if err := json.Unmarshal(line, &s); err != nil {
				yield(Snapshot{}, fmt.Errorf("line %d is not a snapshot: %w", n, err))
				return
			}
			if !yield(s, nil) {
				return
			}
		}
	}
}
