package supply

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply/internal/fetch"
)

// fetchList is the file in an image's folder that lists its downloads. fetchedDir is where its Dockerfile finds them.
const (
	fetchList  = "fetch.txt"
	fetchedDir = "fetched"
)

// withFetched returns the build context of one of ddsctl's own images, including the files in its list. They are
// downloaded on the host because a container lacks the host's certificates and sometimes its proxies. The folder's hash
// includes the list with its checksums, so it does not have to include the files.
func (c *call) withFetched(ctx context.Context, ref string, folder fs.FS) (fs.FS, error) {
	list, err := userfile.ReadIn(folder, fetchList, userfile.Compose)
	if errors.Is(err, fs.ErrNotExist) {
		return folder, nil
	}
	if err != nil {
		return nil, fmt.Errorf("image %s: %w", ref, err)
	}
	files, err := fetch.Parse(list)
	if err != nil {
		return nil, fmt.Errorf("image %s: %s: %w", ref, fetchList, err)
	}
	paths, err := c.options.Fetched.Get(ctx, files, func(name string) {
		c.say(engine.ImageProgress{Image: ref, Stage: engine.StagePull, Text: "fetching " + name})
	})
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("image %s: %w", ref, err), "the image needs files from the addresses in images/*/%s; check whether this machine can reach them, and set HTTPS_PROXY if it needs a proxy", fetchList)
	}
	// The build may have to wait for minutes, in which the last message stays on the screen.
	c.say(engine.ImageProgress{Image: ref, Stage: engine.StagePull, Text: "has its files; waiting for other images"})

	cached := map[string]origin{}
	for name, file := range paths {
		cached[name] = origin{os.DirFS(filepath.Dir(file)), filepath.Base(file)}
	}
	return withSubfolder{FS: folder, name: fetchedDir, files: cached}, nil
}
