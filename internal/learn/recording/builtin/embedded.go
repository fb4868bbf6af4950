// Package builtin contains recordings of the lesson and the experiments of each lab in the catalogue, for machines
// without an engine, and the measurements behind the lessons' curves. Recordings stay compressed in the binary, and use
// no memory until one is opened.
package builtin

import (
	"context"
	"embed"
	"fmt"
	"io"
	"io/fs"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/lib/zstdfile"
)

//go:embed recordings/*.jsonl.zst experiments/*.jsonl.zst curves
var recordings embed.FS

func fileOf(slug string) string { return "recordings/" + slug + ".jsonl.zst" }

// Has reports whether there is a recording of a lab.
func Has(slug string) bool {
	_, err := fs.Stat(recordings, fileOf(slug))
	return err == nil
}

// Open returns the lines of a lab's recorded lesson.
func Open(slug string) (io.ReadCloser, error) { return open(slug, fileOf(slug)) }

// OpenFirstExperiment returns the lines of the recording of a lab's first experiment.
func OpenFirstExperiment(ctx context.Context, slug string) (io.ReadCloser, error) {
	lab, err := labs.Open(ctx, slug, labs.Options{})
	if err != nil {
		return nil, err
	}
	if lab.Format == nil || len(lab.Format.Experiments) == 0 {
		return nil, fmt.Errorf("%s has no experiment", slug)
	}
	return openExperiment(slug, lab.Format.Experiments[0].Name)
}

func openExperiment(slug, name string) (io.ReadCloser, error) {
	return open(slug, "experiments/"+slug+"."+name+".jsonl.zst")
}

func open(slug, name string) (io.ReadCloser, error) {
	file, err := recordings.Open(name)
	if err != nil {
		return nil, err
	}
	return zstdfile.Unpack(slug, file, userfile.Recording)
}

// Load reads a lab's recording.
func Load(slug string) (recording.Recording, error) {
	lines, err := Open(slug)
	if err != nil {
		return recording.Recording{}, err
	}
	defer func() { _ = lines.Close() }()

	return recording.Read(lines)
}
