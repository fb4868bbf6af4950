//go:build unix

package acceptance

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// forking has nodes that start too many processes once the file /go exists: one ends then, and one goes on.
const forking = `
x-node: &node {image: "debian:trixie-slim", init: true, pids_limit: 30}
services:
  ends: {<<: *node, command: [sh, -c, "until [ -e /go ]; do sleep 0.1; done; while :; do sleep 999 & done"]}
  stays: {<<: *node, command: [perl, -e, "sleep 1 until -e '/go'; (fork // 1) or last for 1..40; sleep"]}
  fails: {<<: *node, command: [sh, -c, "until [ -e /go ]; do sleep 0.1; done; echo no such table; exit 2"]}
`

func TestANodeAtItsLimitOfTasksIsReportedWithThatCause(t *testing.T) {
	u := newShopkeeper(t, "tasks")
	file := filepath.Join(t.TempDir(), "compose.yaml")
	require.NoError(t, writeFile(file, forking))
	u.up(filepath.Dir(file))

	var events []string
	happened := func(text string) bool { return slices.Contains(events, text) }
	const cause = " has reached its limit of processes and threads (pids_limit)"
	_, err := u.watch(func(all []telemetry.Snapshot) bool {
		if len(all) == 1 {
			for _, node := range []string{"ends", "stays", "fails"} {
				u.try("lab", "exec", u.name, node, "touch", "/go") // the node may end before this command
			}
		}
		now := all[len(all)-1]
		for _, e := range now.Events {
			events = append(events, e.Text)
		}
		complete := happened("ends"+cause) && happened("stays"+cause) && happened("fails exited with code 2")
		return complete || now.Time.Sub(all[0].Time) > 2*time.Minute
	})
	require.NoError(t, err)
	require.Subset(t, events, []string{"ends" + cause, "stays" + cause, "fails exited with code 2"})
	require.NotContains(t, events, "fails"+cause)

	u.run("lab", "down", u.name)
	atOnce := strings.Replace(forking, "until [ -e /go ]; do sleep 0.1; done; while", "while", 1)
	waited := "  next: {<<: *node, command: sleep infinity, " +
		"depends_on: {ends: {condition: service_completed_successfully}}}\n"
	require.NoError(t, writeFile(file, atOnce+waited))
	_, messages, code := u.try("lab", "up", filepath.Dir(file), "--name", u.name)
	require.NotZero(t, code)
	require.Contains(t, messages, "ends has probably reached its limit of processes and threads")
}
