// Package composetest finds Docker Compose, for tests that compare ddsctl with it.
package composetest

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Command returns the command for Docker Compose v2 or later: the plugin, the program docker-compose, or the one that
// the benchmarks have built (in BENCH_CACHE if that is set). It returns nil if there is none.
func Command(ctx context.Context) []string {
	var candidates [][]string
	if home, err := os.UserHomeDir(); err == nil { // by its path, because many tests give their commands another home
		candidates = append(candidates, []string{filepath.Join(home, ".docker", "cli-plugins", "docker-compose")})
	}
	candidates = append(candidates, []string{"docker", "compose"}, []string{"docker-compose"})

	cache := os.Getenv("BENCH_CACHE")
	if folder, err := os.UserCacheDir(); cache == "" && err == nil {
		cache = filepath.Join(folder, "ddsctl", "bench")
	}
	if cache != "" {
		candidates = append(candidates, []string{filepath.Join(cache, "docker-compose")})
	}
	for _, c := range candidates {
		version, err := exec.CommandContext(ctx, c[0], append(c[1:len(c):len(c)], "version")...).Output()
		if err == nil && !strings.Contains(string(version), "version 1.") {
			return c
		}
	}
	return nil
}
