// Package taught reads the labs of a class for its instructor, as its students get them.
package taught

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// Lab is a lab as the students of a class get it now. It has no exercises if the class does not know it.
type Lab struct {
	Exercises []format.Exercise
	Version   string // of the instructor's own lab, or ""
	// IsProgram is set for the stages of a program and the rounds of a brief, which all improve the same files.
	IsProgram bool
	file      func(name string) ([]byte, error)
}

// HasSource reports whether students submit files for an exercise. An unknown one may be of an earlier version.
func (l Lab) HasSource(id string) bool {
	i := slices.IndexFunc(l.Exercises, func(ex format.Exercise) bool { return ex.ID == id })
	return l.IsProgram || i < 0 || l.Exercises[i].Edit != nil
}

// Start returns a file as it was before a student edited it.
func (l Lab) Start(name string) ([]byte, error) {
	if l.IsProgram {
		name = path.Join("starter", name)
	}
	return l.file(name)
}

// Labs reads the labs of a class for its instructor, each once.
type Labs struct {
	archive func(context.Context, class.Offer) ([]byte, error)
	offers  func() ([]class.Offer, error)
	known   map[string]Lab
}

// NewLabs returns the labs of the class that an instructor's client reaches.
func NewLabs(ctx context.Context, c *client.Client) Labs {
	offers := sync.OnceValues(func() ([]class.Offer, error) {
		overview, err := c.Overview(ctx)
		return overview.Labs, err
	})
	return Labs{archive: c.LabArchive, offers: offers, known: map[string]Lab{}}
}

// StoredLabs returns the labs of a class that offers some of the instructor's own, for its server.
func StoredLabs(offers []class.Offer, archive func(context.Context, class.Offer) ([]byte, error)) Labs {
	return Labs{archive: archive, offers: func() ([]class.Offer, error) { return offers, nil }, known: map[string]Lab{}}
}

// Lab returns the instructor's own lab with a name, or else that of the catalogue.
func (t Labs) Lab(ctx context.Context, slug string) (lab Lab, err error) {
	if lab, found := t.known[slug]; found {
		return lab, nil
	}
	offers, err := t.offers()
	if err != nil {
		return lab, err
	}

	lab = catalogueLab(ctx, slug)
	for _, o := range offers {
		if slug != o.Lab && slug != handout.StagesPrefix+o.Lab {
			continue
		}
		switch own, err := t.ownLab(ctx, o, slug); {
		case err == nil:
			lab = own
		case !errors.Is(err, fs.ErrNotExist): // most labs have no stages
			return lab, fmt.Errorf("read the lab %s: %w", o.Lab, err)
		}
	}

	t.known[slug] = lab
	return lab, nil
}

func (t Labs) ownLab(ctx context.Context, o class.Offer, slug string) (Lab, error) {
	archive, err := t.archive(ctx, o)
	if err != nil {
		return Lab{}, err
	}
	files, err := client.LabFiles(archive, o)
	if err == nil && slug != o.Lab {
		files, err = fs.Sub(files, handout.StagesFolder)
	}
	if err != nil {
		return Lab{}, err
	}

	text, err := fs.ReadFile(files, labs.FormatFile)
	if err != nil {
		return Lab{}, err
	}
	declared, err := format.Decode(labs.FormatFile, text)
	if err != nil {
		return Lab{}, err
	}
	return Lab{
		Exercises: declared.Exercises,
		Version:   o.Version,
		IsProgram: declared.Implement != nil || declared.Design != nil,
		file:      func(name string) ([]byte, error) { return fs.ReadFile(files, name) },
	}, nil
}

func catalogueLab(ctx context.Context, slug string) Lab {
	exercises, unknown := labs.Exercises(slug)
	open := sync.OnceValues(func() (*labs.Lab, error) {
		if unknown != nil { // labs.Open would look for a folder with that name
			return nil, unknown
		}
		return labs.Open(ctx, slug, labs.Options{Inspect: true})
	})

	return Lab{
		Exercises: exercises,
		IsProgram: strings.HasPrefix(slug, handout.StagesPrefix) || slices.Contains(labs.Briefs(), slug),
		file: func(name string) ([]byte, error) {
			lab, err := open()
			if err != nil {
				return nil, err
			}
			return lab.File(name)
		},
	}
}
