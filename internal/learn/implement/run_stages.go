package implement

import (
	"context"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/workspace"
)

// Examples returns the programs in a subfolder of a pattern that is not in the catalogue, in Python and in Go.
func (p *Pattern) Examples(subfolder string) (list []Folder) {
	for _, language := range []Language{Python, Go} {
		if f, err := OpenFolder(filepath.Join(p.Source, subfolder), language); err == nil {
			list = append(list, f)
		}
	}
	return list
}

// RunStages runs the stages in their order until one fails. It stores and submits nothing.
func RunStages(ctx context.Context, ws *workspace.Workspace, p *Pattern, f Folder) (result Result, err error) {
	err = withTester(ctx, ws, p, f, Options{Seed: NewSeed()}, func(t *tester) error {
		t.forAuthor = true
		result, err = t.all(ctx, false)
		return err
	})
	return result, err
}
