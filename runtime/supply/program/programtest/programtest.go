// Package programtest builds ddsctl for tests that run it.
package programtest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Build compiles a static ddsctl into a folder, and returns its path. Without linker flags, all tests get the same
// file, and so share the helpers' image. If DDSCTL_TEST_BINARY is set, that file is a copy of it.
func Build(ctx context.Context, folder string, linkerFlags ...string) (string, error) {
	path := filepath.Join(folder, "ddsctl")
	if given := os.Getenv("DDSCTL_TEST_BINARY"); given != "" && len(linkerFlags) == 0 {
		return path, copyProgram(ctx, given, path)
	}

	flags := strings.Join(append([]string{"-ldflags=-s -w"}, linkerFlags...), " ")
	build := exec.CommandContext(ctx, "go", "build", "-trimpath", "-buildvcs=false", flags, "-o", path,
		"github.com/ddsctl/ddsctl/cmd/ddsctl")
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build ddsctl: %w: %s", err, out)
	}
	return path, nil
}

// copyProgram copies a binary with cp. If this process wrote the file, a child started by another test could inherit
// the open descriptor, and running the copy would fail with "text file busy".
func copyProgram(ctx context.Context, from, to string) error {
	// Looking at the file also tells `go test` that its cached results depend on it.
	if _, err := os.Stat(from); err != nil {
		return fmt.Errorf("DDSCTL_TEST_BINARY must be the absolute path of ddsctl: %w", err)
	}

	if out, err := exec.CommandContext(ctx, "cp", from, to).CombinedOutput(); err != nil {
		return fmt.Errorf("copy DDSCTL_TEST_BINARY: %w: %s", err, out)
	}
	return nil
}
