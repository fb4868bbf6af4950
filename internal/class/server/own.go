package server

import (
	"context"
	"os"
	"path/filepath"
	"runtime"
	"slices"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// WithOwn adds the running program, unless there is one for its system already. On macOS and Windows, it also adds the
// Linux program for containers if that lies beside it. After an error, the files are unchanged.
func (all Downloads) WithOwn(
	ctx context.Context, program string, say func(format string, args ...any),
) (Downloads, error) {
	linux := "ddsctl-linux-" + runtime.GOARCH
	wanted := []Download{{Name: "ddsctl-" + runtime.GOOS + "-" + runtime.GOARCH, path: program}}
	if runtime.GOOS == "windows" {
		wanted[0].Name += ".exe"
	}
	if runtime.GOOS != "linux" {
		beside := filepath.Join(filepath.Dir(program), linux)
		if _, err := os.Stat(beside); err == nil {
			wanted = append(wanted, Download{Name: linux, path: beside})
		}
	}
	more := slices.Clone(all)
	for _, own := range wanted {
		if slices.ContainsFunc(all, func(f Download) bool { return f.Name == own.Name }) {
			continue
		}
		f, err := stoppable.Call(ctx, func() (Download, error) { return inspect(own.path, own.Name) })
		if err != nil {
			return all, err
		}
		if f.Arch != "" {
			f.announce(say)
			more = append(more, f)
		}
	}
	return more, nil
}
