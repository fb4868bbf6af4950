package class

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
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
)

// taughtLab is a lab as the students of a class get it now. It has no exercises if the class does not know it.
type taughtLab struct {
	exercises []format.Exercise
	version   string // of the instructor's own lab, or ""
	// isProgram is set for the stages of a program and the rounds of a brief, which all improve the same files.
	isProgram bool
	file      func(name string) ([]byte, error)
}

// hasSource reports whether students submit files for an exercise. An unknown one may be of an earlier version.
func (l taughtLab) hasSource(id string) bool {
	i := slices.IndexFunc(l.exercises, func(ex format.Exercise) bool { return ex.ID == id })
	return l.isProgram || i < 0 || l.exercises[i].Edit != nil
}

// start returns a file as it was before a student edited it.
func (l taughtLab) start(name string) ([]byte, error) {
	if l.isProgram {
		name = path.Join("starter", name)
	}
	return l.file(name)
}

// taughtLabs reads the labs of a class for its instructor, each once.
type taughtLabs struct {
	client *client.Client
	offers func() ([]class.Offer, error)
	known  map[string]taughtLab
}

func newTaughtLabs(ctx context.Context, c *client.Client) taughtLabs {
	offers := sync.OnceValues(func() ([]class.Offer, error) {
		overview, err := c.Overview(ctx)
		return overview.Labs, err
	})
	return taughtLabs{client: c, offers: offers, known: map[string]taughtLab{}}
}

// lab returns the instructor's own lab with a name, or else that of the catalogue.
func (t taughtLabs) lab(ctx context.Context, slug string) (lab taughtLab, err error) {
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

func (t taughtLabs) ownLab(ctx context.Context, o class.Offer, slug string) (taughtLab, error) {
	archive, err := t.client.LabArchive(ctx, o)
	if err != nil {
		return taughtLab{}, err
	}
	files, err := client.LabFiles(archive, o)
	if err == nil && slug != o.Lab {
		files, err = fs.Sub(files, handout.StagesFolder)
	}
	if err != nil {
		return taughtLab{}, err
	}

	text, err := fs.ReadFile(files, labs.FormatFile)
	if err != nil {
		return taughtLab{}, err
	}
	declared, err := format.Decode(labs.FormatFile, text)
	if err != nil {
		return taughtLab{}, err
	}
	return taughtLab{
		exercises: declared.Exercises,
		version:   o.Version,
		isProgram: declared.Implement != nil || declared.Design != nil,
		file:      func(name string) ([]byte, error) { return fs.ReadFile(files, name) },
	}, nil
}

func catalogueLab(ctx context.Context, slug string) taughtLab {
	exercises, unknown := labs.Exercises(slug)
	open := sync.OnceValues(func() (*labs.Lab, error) {
		if unknown != nil { // labs.Open would look for a folder with that name
			return nil, unknown
		}
		return labs.Open(ctx, slug, labs.Options{Inspect: true})
	})

	return taughtLab{
		exercises: exercises,
		isProgram: strings.HasPrefix(slug, handout.StagesPrefix) || slices.Contains(labs.Briefs(), slug),
		file: func(name string) ([]byte, error) {
			lab, err := open()
			if err != nil {
				return nil, err
			}
			return lab.File(name)
		},
	}
}
