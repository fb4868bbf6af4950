package experiment

import (
	"context"
	"maps"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// aspect is a way in which a service can differ between the sides.
type aspect string

const (
	inImage   aspect = "image"
	inMount   aspect = "mount" // also its volumes, configs and secrets
	inSetting aspect = "setting"
	added     aspect = "added"
	removed   aspect = "removed"
)

// difference is how what the working tree runs differs from what the revision runs.
type difference struct {
	// Services is sorted by name. It is empty if the sides are identical.
	Services []changedService `json:"services"`
	// Unreached are the changed files that reach no container, relative to the repository.
	Unreached []string `json:"unreached_files"`
	// Declared are the untracked files and local images in use that lab.yaml declares to be free of the change.
	Declared []string `json:"same_on_both_sides"`

	undeclared undeclared
	files      []string // those that differ and reach a container, relative to the repository
	// mayHideInImage is true if the project builds no image, and runs one that could contain its code.
	mayHideInImage bool
}

// changedService is a service that differs between the sides.
type changedService struct {
	Name string   `json:"name"`
	In   []aspect `json:"in"`
}

// names returns the changed services that the working tree has.
func (d difference) names() (names []string) {
	for _, s := range d.Services {
		if s.In[0] != removed {
			names = append(names, s.Name)
		}
	}
	return names
}

// differenceTo compares the images, the mounts and the settings of each service with those of the working tree.
func (c checkout) differenceTo(ctx context.Context, after *labs.Lab, store imageStore) (d difference, err error) {
	ignored, err := c.files.Ignored(ctx)
	if err != nil {
		return d, err
	}
	changed, err := c.files.Changed(ctx)
	if err != nil {
		return d, err
	}

	untracked := slices.Concat(ignored, c.ignored)
	was, now := newSurvey(c.lab, c.root, untracked, store), newSurvey(after, c.original, untracked, store)
	for _, s := range []*survey{was, now} {
		if err := s.take(ctx); err != nil {
			return d, err
		}
	}

	d.compareServices(was.services, now.services)
	d.Unreached = d.unreached(changed, was, now)
	return d, d.checkShared(ctx, c, was, now)
}

func (d *difference) compareServices(was, now map[string]fingerprint) {
	d.Services = []changedService{}
	for _, name := range keysOfBoth(was, now) {
		var in []aspect
		for _, a := range []aspect{inImage, inMount, inSetting} {
			old, current := was[name][a], now[name][a]
			files := differingKeys(old.files, current.files)
			if files != nil || old.definition != current.definition {
				in = append(in, a)
			}
			d.files = append(d.files, files...)
		}

		switch {
		case was[name] == nil:
			in = []aspect{added}
		case now[name] == nil:
			in = []aspect{removed}
		}
		if in != nil {
			d.Services = append(d.Services, changedService{name, in})
		}
	}

	slices.Sort(d.files)
	d.files = slices.Compact(d.files)
}

// unreached returns the changed paths that make no service differ.
func (d *difference) unreached(changed []string, sides ...*survey) []string {
	reached := map[string]bool{}
	for _, file := range d.files {
		for ; file != "." && !reached[file]; file = filepath.ToSlash(filepath.Dir(file)) { // it may be in a submodule
			reached[file] = true
		}
	}
	for _, s := range sides {
		for _, input := range s.lab.ComposeInputs() {
			if name, inside := sandbox.Inside(s.root, input); inside && len(d.Services) > 0 {
				reached[name] = true
			}
		}
	}

	return slices.DeleteFunc(append([]string{}, changed...), func(name string) bool { return reached[name] })
}

// keysOfBoth returns the sorted keys of two maps.
func keysOfBoth[V any](a, b map[string]V) []string {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(keys)
	return slices.Compact(keys)
}

func differingKeys(a, b map[string]string) (keys []string) {
	for _, key := range keysOfBoth(a, b) {
		if a[key] != b[key] {
			keys = append(keys, key)
		}
	}
	return keys
}
