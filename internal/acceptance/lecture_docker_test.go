//go:build unix

package acceptance

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/shirou/gopsutil/v4/process"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// lecturersLab returns a folder with sharded-redis, under the user's name and without a fixed port.
func (u *user) lecturersLab() string {
	folder := filepath.Join(u.t.TempDir(), "lab")
	u.run("lab", "init", "--all", "sharded-redis", folder)
	name := filepath.Join(folder, "compose.yaml")
	text, err := os.ReadFile(name)
	require.NoError(u.t, err)
	own := strings.NewReplacer("name: sharded-redis", "name: "+u.name, ":22121:", "::")
	require.NoError(u.t, writeFile(name, own.Replace(string(text))))
	return folder
}

// votingPhone sends the requests of the voting page, over a connection of its own.
type votingPhone struct {
	client               http.Client
	address              string
	Revision, Poll, Vote string
	Result               struct{ Verdicts []struct{ Right bool } }
}

func (p *votingPhone) send(ctx context.Context, method, path, body string) error {
	request, _ := http.NewRequestWithContext(ctx, method, p.address+path, strings.NewReader(body))
	response, err := p.client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	switch {
	case response.StatusCode >= http.StatusBadRequest:
		return fmt.Errorf("%s: %s", path, text)
	case response.Header.Get("Content-Type") == "application/json":
		return json.Unmarshal(text, p)
	}
	return err
}

// runsUntilMeasured runs the lab for the question on display. A busy machine can spoil a measurement. The lecture then
// reports that it has no result, and its lecturer tries again.
func (s *screen) runsUntilMeasured() {
	for range 3 {
		s.press("r")
		s.sees("LIVE")
		s.seesWithin(5*time.Minute, "From the live lab|has given no result")
		frame := s.frame(24, 80)
		if strings.Contains(frame, "From the live lab") {
			return
		}
		s.t.Log(frame)
	}
	s.t.Fatal("the lab has given no result three times")
}

// bench/lecture.sh runs this test, and judges the times that it logs.
func TestAHallVotesAtOnceAndTheLabDecides(t *testing.T) {
	voters, err := strconv.Atoi(cmp.Or(os.Getenv("DDSCTL_LECTURE_VOTERS"), "500"))
	require.NoError(t, err)
	u := newUser(t, "hall")
	u.env = append(u.env, "XDG_STATE_HOME="+t.TempDir())
	s := u.screen(24, 80, noColor, "lecture", u.lecturersLab(), "--listen", "127.0.0.1:0")
	require.True(t, s.shows("The lab is ready", 10*time.Minute), s.all())
	address := regexp.MustCompile(`vote at (\S+);`).FindStringSubmatch(s.all())[1]
	s.press("\r\r")
	s.sees(`What\s+percentage`, "is open: 0 votes")
	program := process.Process{Pid: int32(s.cmd.Process.Pid)}
	used := func() float64 {
		times, err := program.Times()
		require.NoError(t, err)
		return times.User + times.System
	}

	var voting, following sync.WaitGroup
	t.Cleanup(following.Wait)
	began, before, ctx := time.Now(), used(), t.Context()
	voting.Add(voters)
	for i := range voters {
		following.Go(func() {
			jar, _ := cookiejar.New(nil)
			p := votingPhone{address: address, client: http.Client{Jar: jar, Transport: &http.Transport{}}}
			defer p.client.CloseIdleConnections()
			time.Sleep(4 * time.Second * time.Duration(i) / time.Duration(voters))
			for _, path := range []string{"/", "/page.css", "/phone.js", "/state"} {
				assert.NoError(t, p.send(ctx, "GET", path, ""))
			}
			assert.NoError(t, p.send(ctx, "PUT", "/vote?poll="+p.Poll, []string{"33", "44"}[i%2]))
			voting.Done()
			for p.Result.Verdicts == nil {
				if stoppable.Sleep(ctx, time.Second) != nil ||
					!assert.NoError(t, p.send(ctx, "GET", "/state?seen="+p.Revision, "")) {
					return
				}
			}
			assert.Equal(t, i%2 == 1, p.Result.Verdicts[0].Right, p.Vote)
		})
	}
	voting.Wait()
	voted := time.Now()
	s.waitFor(fmt.Sprintf("is open: %d votes", voters))
	counted := time.Since(voted)
	s.press("s")
	s.runsUntilMeasured()
	s.press("\r")
	s.seesWithin(10*time.Second, "The lab measured", fmt.Sprintf("first vote: %d of %d right", voters/2, voters))
	following.Wait()
	memory, err := program.MemoryInfo()
	require.NoError(t, err)
	t.Logf("lecture: %d votes in %.1f s, counted after %d ms; %s; %d MB, %.1f s of processor time in %.0f s",
		voters, voted.Sub(began).Seconds(), counted.Milliseconds(),
		regexp.MustCompile(`measured \d+ %`).FindString(s.frame(24, 80)), memory.RSS/1e6, used()-before,
		time.Since(began).Seconds())
	s.press("qq")
	require.Zero(t, s.end())
}

func TestALectureSolvesATaskAndGivesABorrowedLabBack(t *testing.T) {
	u := newUser(t, "borrowed")
	u.env = append(u.env, "XDG_STATE_HOME="+t.TempDir())
	folder := u.lecturersLab()
	u.run("lab", "up", folder)
	s := u.screen(24, 80, noColor, "lecture", folder, "--listen", "127.0.0.1:0")
	s.waitFor(`already running.*\[y/N\]`)
	s.press("y\r")
	s.sees("The lab is ready")
	s.press("d\rr")
	s.sees("no result", "--trust")
	s.press("d" + strings.Repeat("\x1b[B", 5) + "\r")
	s.sees(`\+ auto_eject_hosts: true`)
	s.press("r")
	require.True(t, s.shows("From the live lab", 5*time.Minute), s.frame(24, 80))
	s.sees("▶ ")
	s.press(ctrlC + ctrlC)
	require.Zero(t, s.end())
	again, _ := u.run("lab", "up", folder, "-o", "json")
	assert.Contains(t, again, `"changed": false`)
	u.run("lab", "down", u.name)
}
