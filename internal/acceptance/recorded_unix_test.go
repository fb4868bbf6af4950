//go:build unix

package acceptance

import (
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// withoutEngine returns a function that starts ddsctl on a terminal, in a home folder outside the repository.
func withoutEngine(t *testing.T, home string, variables ...string) func(args ...string) *screen {
	binary, err := built()
	require.NoError(t, err)

	return func(args ...string) *screen {
		cmd := exec.CommandContext(t.Context(), binary, args...)
		cmd.Dir = home
		cmd.Env = []string{
			"HOME=" + home, "XDG_STATE_HOME=" + home, "DOCKER_HOST=" + noEngine(t),
			"LC_ALL=C.UTF-8", "TERM=xterm", "NO_COLOR=1",
		}
		cmd.Env = append(cmd.Env, variables...)
		return onTerminal(t, cmd, 24, 80)
	}
}

// seesOffer waits for the offer of a recording, which must be the only line on the screen.
func (s *screen) seesOffer(lab string) {
	s.t.Helper()
	s.sees(`^Play the recording of ` + lab + `\? .*\[Y/n\]\s*$`)
}

// showsOneRate checks that the top line, the client's box and the timeline of a frame have the same rate.
func showsOneRate(t *testing.T, frame string) {
	inTopLine := regexp.MustCompile(`All (\d+) requests/s succeed`).FindStringSubmatch(frame)
	require.NotNil(t, inTopLine, frame)
	assert.Contains(t, frame, "│ "+inTopLine[1]+"/s ")
	assert.Contains(t, frame, " "+inTopLine[1]+"/s served")
}

func TestEachPageOfARecordingSaysWhatNeedsALiveLab(t *testing.T) {
	t.Parallel()
	s := withoutEngine(t, t.TempDir())("dash", "--replay", "sharded-redis")
	s.sees("twemproxy")

	s.press("8")
	s.sees("exercises need a live lab", "ddsctl exercise list sharded-redis")
	assert.NotRegexp(t, "no exercises|enter: check", s.frame(24, 80))

	s.press("9")
	s.sees("the lesson cannot start here", "ddsctl learn sharded-redis")
	assert.NotContains(t, s.frame(24, 80), "Press enter")

	s.press("q")
	require.Zero(t, s.end())
}

func TestWithoutAnEngineRecordedTablesAndTheDoctorEndOnUsefulAdvice(t *testing.T) {
	t.Parallel()
	start := withoutEngine(t, t.TempDir())

	s := start("experiment", "sharded-redis")
	s.waitFor(`(?s)come from a recording.*ddsctl doctor`)
	assert.Equal(t, exit.Unreachable, s.end())
	assert.NotContains(t, s.all(), "error:")

	s = start("doctor")
	s.waitFor("DOCKER_HOST or --host")
	assert.Equal(t, exit.Unreachable, s.end())
	assert.NotContains(t, s.all(), "ddsctl doctor")
}

func TestOnlyLongTextsForPeopleAppearInAPager(t *testing.T) {
	t.Parallel()
	home := t.TempDir()
	printed := func(pager, line string) string {
		s := withoutEngine(t, home, "PATH="+os.Getenv("PATH"), "PAGER="+pager)(strings.Fields(line)...)
		require.Zero(t, s.end(), line)
		return s.all()
	}
	const marking = "sed 's/^/paged: /'"

	for _, line := range []string{"lab list", "lab show sharded-redis", "scenario list", "incident list"} {
		assert.Contains(t, printed(marking, line), "paged: ", line)
	}
	for _, line := range []string{"lab list --chapter 3", "lab list -o json"} {
		assert.NotContains(t, printed(marking, line), "paged: ", line)
	}
	for _, pager := range []string{"", "not-installed", "false"} {
		assert.Contains(t, printed(pager, "lab list"), "sharded-redis", pager)
	}
}

func TestWithoutAnEngineTheDashboardOffersARecording(t *testing.T) {
	t.Parallel() // a recording plays in real time
	start := withoutEngine(t, t.TempDir())

	s := start("dash")
	s.seesOffer("sharded-redis")
	s.press("\r")
	s.sees("‖ recording", "twemproxy", "enter try")
	showsOneRate(t, s.frame(24, 80))
	s.press("\r\r")
	s.sees("▸ recording", `a fixed ring .* left`)
	s.press("\x1b[B\r")
	s.sees(`a fixed ring +▇+ \d{3} of [\d,]+ +0 % +the control`, `eject dead shards .* a trade-off`,
		`\+ auto_eject_hosts: true`)
	s.press("f")
	s.sees("needs a live lab")
	s.press("q")
	s.waitFor("ddsctl doctor")
	require.Zero(t, s.end())

	s = start("dash", "topz")
	s.seesOffer("topz")
	s.press("n\r")
	s.waitFor(`(?s)error: .*no-engine\.sock.*next: `)
	assert.Equal(t, exit.Unreachable, s.end())
	assert.Equal(t, exit.Unreachable, start("dash", "--snapshot", "-").end())
	assert.Equal(t, exit.Unreachable, start("lab", "up", "topz").end())
}

func TestWithoutAnEngineALessonIsRecordedAndEarnsNothing(t *testing.T) {
	t.Parallel()
	home := t.TempDir()
	s := withoutEngine(t, home)("learn", "sharded-redis")
	s.seesOffer("sharded-redis")
	s.press("\r")
	s.sees("RECORDING", "twemproxy")
	s.press("\r\r44\r") // past the introduction and the diagram
	s.seesWithin(2*time.Minute, "RECORDING", "44 %, was close enough")
	s.press("q")
	require.Zero(t, s.end())

	stored, err := os.ReadDir(home)
	require.NoError(t, err)
	assert.Empty(t, stored)
}

func TestALessonIsReplayedOnRequestWithoutAskingTheEngine(t *testing.T) {
	t.Parallel()
	var requests atomic.Int32
	engine := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer engine.Close()
	home := t.TempDir()
	start := withoutEngine(t, home, "DOCKER_HOST=tcp://"+engine.Listener.Addr().String())

	for lab, line := range map[string]string{"sharded-redis": "learn --replay", "topz": "learn --replay topz"} {
		s := start(strings.Fields(line)...)
		s.sees("RECORDING", "(?i)"+strings.ReplaceAll(lab, "-", " "))
		s.press("q")
		s.waitFor("`ddsctl learn --replay " + lab + "`")
		require.Zero(t, s.end())
	}
	assert.Zero(t, requests.Load())

	require.Zero(t, start("lab", "init", "topz", "./mine").end())
	s := start("learn", "--replay", "./mine")
	s.waitFor("has no recording")
	assert.Equal(t, 1, s.end())

	start("lab", "status", "topz").end()
	assert.NotZero(t, requests.Load(), "other commands ask this engine")
}

// skipToTheLastSlide skips the rest of a recorded lesson, and returns what Enter does then.
func (s *screen) skipToTheLastSlide() string {
	s.t.Helper()
	s.press(strings.Repeat("n", 30)) // the last slide ignores the key
	s.sees("You have watched this lab", `Enter (watch|look back)`)
	return regexp.MustCompile(`Enter (watch \S+|look back)`).FindStringSubmatch(s.frame(24, 80))[1]
}

func TestWithoutAnEngineThePathLeadsFromTheFirstLessonToTheFinalProject(t *testing.T) {
	t.Parallel()
	home := t.TempDir()
	start := withoutEngine(t, home)
	continueFromTheMap := func(lab string) *screen {
		s := start("learn")
		s.sees(`next: `+lab+`\W+\w+\W+\d+ min`, `etcd-locks\W+Python`, `reduce-count\W+shell`, "Enter: continue")
		s.press("\r")
		s.waitFor(`recording of ` + lab + `\?`)
		s.press("\r")
		s.sees("RECORDING")
		return s
	}

	s := continueFromTheMap("sharded-redis")
	s.press("\r\r33\r")
	s.seesWithin(2*time.Minute, "33 %, was too low")
	next := strings.TrimPrefix(s.skipToTheLastSlide(), "watch ")
	s.press("q")
	require.Zero(t, s.end())

	s = continueFromTheMap(next)
	watched := []string{"sharded-redis", next}
	for does := s.skipToTheLastSlide(); does != "look back"; does = s.skipToTheLastSlide() {
		require.Less(t, len(watched), 50, "the path does not end")
		watched = append(watched, strings.TrimPrefix(does, "watch "))
		s.press("\r")
		s.sees("RECORDING", "Enter (go on|next)")
	}
	assert.Equal(t, []string{"sharded-redis", "https-sidecar", "replicated-service", "caching-layer", "hot-shard",
		"doc-search", "faas-2fa", "etcd-locks", "reduce-count", "retry-storm"}, watched)

	s.press("\r")
	s.sees("Looking back", `1 prediction, and missed\s+1`, `prediction:\s+33\s+%`, `hot\s+keys`,
		"Your final project")
	s.press("q\r")
	require.Zero(t, s.end())

	s = start("learn")
	s.sees("You have watched the recordings", `Enter\s+looks\s+back`)
	s.press("\r")
	s.sees("Looking back")
	require.Eventually(t, func() bool {
		isAtTheEnd := !strings.Contains(s.frame(24, 80), "more line")
		if !isAtTheEnd {
			s.press(" ")
		}
		return isAtTheEnd
	}, time.Minute, 500*time.Millisecond)
	s.sees("Your final project", `ddsctl\s+design\s+shop`, "Enter: continue to the final project")
	s.press("\r")
	require.Zero(t, s.end())
	assert.FileExists(t, filepath.Join(home, "my-shop", "BRIEF.md"))
	assert.NoDirExists(t, filepath.Join(home, "ddsctl", "progress"), "recordings earn nothing")
}

func TestAKilledLectureResumesAtTheSameAddresses(t *testing.T) {
	home := t.TempDir()
	start := withoutEngine(t, home)
	command := []string{"lecture", "rate-limiting/refused", "--listen", "127.0.0.1:0"}
	addresses := regexp.MustCompile(`(?s)vote at (\S+);.*?slides at (\S+)`)

	s := start(command...)
	s.sees("No live lab", "A recording replaces")
	s.press("\r\r")
	s.sees("first vote is open")
	first := addresses.FindStringSubmatch(s.all())

	jar, _ := cookiejar.New(nil)
	p := votingPhone{address: first[1], client: http.Client{Jar: jar}}
	require.NoError(t, p.send(t.Context(), "GET", "/", ""))
	require.NoError(t, p.send(t.Context(), "GET", "/state", ""))
	require.NoError(t, p.send(t.Context(), "PUT", "/vote?poll="+p.Poll, "80"))
	require.Eventually(t, func() bool {
		saved, _ := os.ReadFile(filepath.Join(home, "ddsctl", "lectures", "rate-limiting.refused.json"))
		return strings.Contains(string(saved), `"80"`)
	}, time.Minute, 50*time.Millisecond)
	require.NoError(t, s.cmd.Process.Kill())
	_ = s.cmd.Wait()
	p.client.CloseIdleConnections()

	s = start(command...)
	s.waitFor(`Resume it`)
	s.press("\r")
	s.sees("first vote is open: 1 vote")
	assert.Equal(t, first, addresses.FindStringSubmatch(s.all()))
	require.NoError(t, p.send(t.Context(), "PUT", "/vote?poll="+p.Poll, "20"))
	s.press("a\r")
	s.sees("0 of 1 right")
	s.press("qq")
	require.Zero(t, s.end())
}
