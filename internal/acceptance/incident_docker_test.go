//go:build unix

package acceptance

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestAnAssignedIncidentIsSolvedOnOneScreen(t *testing.T) {
	r := newResponder(t, "oncall")
	server := startClass(t, "--name", "On call")
	links, err := host.LoadLinks(server.data)
	require.NoError(t, err)
	inClass := func(args ...string) string {
		out, words, code := server.call(r.progress, append([]string{"class"}, args...)...)
		require.Zero(t, code, words)
		return out
	}
	inClass("assign", "incident-sharded-redis/case-1", "--data", server.data)
	inClass("join", links.Join, "--name", "Ada")
	r.up("sharded-redis")

	s := r.screen(24, 80, noColor, "incident", "--seed", "1")
	s.sees(`\d\d:\d\d  all is well`, `\d\d:\d\d  shop: [\d.]+ % of the requests fail`,
		`incident 1 \(easy\), worth 4 points`, `faults are hidden`, `PLACE KIND`)
	s.press("redis-9 dead\r")
	s.sees(`That did not count: there is no node "redis-9"`)
	s.press("redis-1 dead\r")
	s.sees(`the kind is right, but not the place`)
	s.press("h\r")
	s.sees(`Hint \(1 point\)\. Look at the state`)
	s.press("redis-2 killed\r")
	s.sees(`redis-2 dead is right\. Now repair it`)
	s.press("ddsctl lab restart redis-2\r")
	s.sees(`Debriefing: incident 1`, `The cause\. redis-2 had crashed`, `The first sign\. After \d+ s: .*redis-2`)
	s.press(ctrlC)
	require.Zero(t, s.end())
	s.waitFor(`You have 1 of 4 points`)

	page := filepath.Join(t.TempDir(), "debriefing.html")
	r.run("scenario", "report", "incident-sharded-redis", "--html", page)
	text, err := os.ReadFile(page)
	require.NoError(t, err)
	require.Regexp(t, `(?s)1 of 4 points.*redis-2 had crashed.*ddsctl learn sharded-redis.*you answer redis-1 dead: wrong.*redis-2 started.*all is well.*<svg`, string(text))

	inClass("submit")
	var all board.Export
	require.NoError(t, json.Unmarshal([]byte(inClass("export", "--data", server.data)), &all))
	i := slices.IndexFunc(all.Marks, func(m board.Mark) bool { return m.Lab == "incident-sharded-redis" && m.Exercise == "case-1" })
	require.GreaterOrEqual(t, i, 0, "%+v", all.Marks)
	require.Equal(t, []any{class.Confirmed, 1.0, 4}, []any{all.Marks[i].Judged, all.Marks[i].Points, all.Marks[i].Worth})
}

func TestAnIncidentInOnesOwnFolderLeavesNoFaultBehind(t *testing.T) {
	r := newResponder(t, "ownincident")
	folder := r.shop()
	r.stock(folder)
	broken := func() bool {
		return slices.ContainsFunc(r.state().Containers, func(c engine.Container) bool { return c.Phase != engine.PhaseRunning })
	}
	page := func() {
		r.page(folder, "--seed", "3")
		require.True(t, broken())
	}

	page()
	r.investigate([]string{"kill", "web"}, []string{"pause", "web"})
	_, words, code := r.try("incident", folder)
	require.Equal(t, exit.Failed, code)
	require.Contains(t, words, "another incident is under way")
	out, _, code := r.try("incident", "answer", "store", "dns")
	require.Equal(t, exit.Unmet, code)
	require.Contains(t, out, "neither the place nor the kind")
	out, _ = r.run("incident", "reveal")
	cause := regexp.MustCompile("The fault was `(kill|pause) web`").FindString(out)
	require.NotEmpty(t, cause, out)
	require.True(t, r.endsWithin(time.Minute))
	require.Equal(t, exit.Unmet, r.incident.ProcessState.ExitCode())
	require.False(t, broken())

	page()
	r.run("fault", "heal", "--all")
	require.True(t, r.endsWithin(time.Minute))
	require.Contains(t, r.said(), cause, "the same seed gives the same case")
	require.Contains(t, r.said(), "because all faults were healed")

	page()
	require.NoError(t, r.incident.Process.Signal(syscall.SIGINT))
	require.True(t, r.endsWithin(time.Minute))
	require.NotContains(t, r.said(), "The fault was")
	require.False(t, broken())

	page()
	require.NoError(t, r.incident.Process.Kill())
	require.Eventually(t, func() bool { return !broken() }, 3*time.Minute, time.Second, "without any further command")
	out, _ = r.run("lab", "exec", "store", "cat", "/data/orders", "/cart")
	require.Equal(t, "orders\ncart\n", out)
	_, words, _ = r.try("incident", "hint")
	require.Contains(t, words, "no incident is under way")
}
