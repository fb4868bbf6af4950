package ostest

import (
	"os"
	"testing"
)

// This file decides whether the tests that need a container engine run.

// SkipsEngine reports whether the tests that need an engine or network namespaces are skipped: with -short, and
// when `make test` has found no engine. Otherwise they fail without one.
func SkipsEngine() bool {
	return testing.Short() || os.Getenv("DDSCTL_TEST_WITHOUT_ENGINE") != ""
}
