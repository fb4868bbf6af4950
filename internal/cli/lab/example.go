package lab

import (
	"context"
	"embed"
	"errors"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// example is the lab that `ddsctl lab init DIR` writes. Its Compose file has no name, so each lab that starts from it
// has the name of its own folder. docs/authors/write-a-lab.md shows these files.
//
//go:embed example
var example embed.FS

//go:generate go test -run ^TestThePageShowsTheFilesOfTheExample$ . -update

// initExample is like labs.Init for the example.
func initExample(ctx context.Context, dir string) (_ []string, err error) {
	temporary, err := os.MkdirTemp("", "ddsctl-example-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temporary)) }()
	if err := os.CopyFS(temporary, example); err != nil {
		return nil, err
	}
	return labs.Init(ctx, filepath.Join(temporary, "example"), dir)
}
