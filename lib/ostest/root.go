package ostest

import (
	"os"
	"testing"
)

// NeedsRoot skips the test for every user but root. The purpose completes the sentence "needs root to ...".
// Such a test belongs in .ci/tests/slow.txt, whose tests CI runs as root; .ci/run looks for this message.
func NeedsRoot(t testing.TB, purpose string) {
	t.Helper()
	if os.Geteuid() != 0 {
		t.Skip("needs root to " + purpose)
	}
}
