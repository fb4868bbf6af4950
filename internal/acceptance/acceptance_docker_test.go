package acceptance

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

// user runs a released ddsctl binary as a process, like a person at a terminal.
type user struct {
	t      *testing.T
	client *docker.Client
	binary string
	locks  string
	name   string   // of the lab
	env    []string // further variables
}

// newUser checks that an engine and the images are available, picks a lab name, and verifies at the end of the test
// that nothing of that lab is left.
func newUser(t *testing.T, name string) *user {
	t.Helper()
	client := dockerEngine(t)
	binary, err := built()
	require.NoError(t, err)
	u := &user{t: t, client: client, binary: binary, locks: t.TempDir(), name: projectName(name)}
	t.Cleanup(func() { leftNothing(t, client, u.name) })
	return u
}

func (u *user) command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, u.binary, args...)
	cmd.Env = append(os.Environ(), "DOCKER_HOST="+u.client.Address(), "XDG_RUNTIME_DIR="+u.locks, "DDSCTL_NODE_BINARY=", "LC_ALL=C")
	cmd.Env = append(cmd.Env, u.env...)
	return cmd
}

// try runs ddsctl and returns what it printed and its exit code.
func (u *user) try(args ...string) (stdout, stderr string, code int) {
	u.t.Helper()
	return u.tryWithin(5*time.Minute, args...)
}

func (u *user) tryWithin(limit time.Duration, args ...string) (stdout, stderr string, code int) {
	u.t.Helper()
	ctx, cancel := context.WithTimeout(u.t.Context(), limit)
	defer cancel()
	var out, words bytes.Buffer
	cmd := u.command(ctx, args...)
	cmd.Stdout, cmd.Stderr = &out, &words
	err := cmd.Run()
	require.NotErrorIs(u.t, ctx.Err(), context.DeadlineExceeded, "ddsctl %v ran for %s\n%s", args, limit, &words)
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		u.t.Fatalf("ddsctl %s: %v", strings.Join(args, " "), err)
	}
	return out.String(), words.String(), cmd.ProcessState.ExitCode()
}

func (u *user) run(args ...string) (stdout, stderr string) {
	u.t.Helper()
	out, words, code := u.try(args...)
	require.Zero(u.t, code, "ddsctl %s\n%s%s", strings.Join(args, " "), out, words)
	return out, words
}

func (u *user) up(ref string) upOutput {
	u.t.Helper()
	out, _ := u.run("lab", "up", ref, "--name", u.name, "--free-ports", "-o", "json")
	var result upOutput
	require.NoError(u.t, json.Unmarshal([]byte(out), &result))
	return result
}

// changesNothing runs `lab up` on a running lab and expects no changes.
func (u *user) changesNothing() {
	u.t.Helper()
	again := u.up("sharded-redis")
	for _, o := range again.Outcomes {
		require.Equal(u.t, plan.Unchanged, o.Change, "%s: %s", o.Name, o.Reason)
	}
	require.False(u.t, again.Changed)
}

func (u *user) state() engine.State {
	u.t.Helper()
	state, err := u.client.State(u.t.Context(), u.name)
	require.NoError(u.t, err)
	return state
}

// redisAt returns a connection to the address that a service of the lab publishes.
func (u *user) redisAt(addresses []workspace.Address, service string) redis.Conn {
	u.t.Helper()
	i := slices.IndexFunc(addresses, func(a workspace.Address) bool { return a.Service == service })
	require.GreaterOrEqual(u.t, i, 0, "%+v", addresses)
	c, err := redis.DialContext(u.t.Context(), "tcp", addresses[i].Address)
	require.NoError(u.t, err)
	u.t.Cleanup(func() { _ = c.Close() })
	return c
}

func thousand() []string {
	keys := make([]string, 1000)
	for i := range keys {
		keys[i] = fmt.Sprintf("user:%d", i)
	}
	return keys
}

func TestAThousandKeysGoWhereKetamaSendsThem(t *testing.T) {
	u := newUser(t, "keys")
	lab := u.up("sharded-redis")
	require.True(t, lab.Changed)
	proxy := u.redisAt(lab.Addresses, "twemproxy")
	keys := thousand()
	for i, key := range keys {
		_, err := proxy.Do("SET", key, i)
		require.NoError(t, err)
	}
	for i, key := range keys {
		got, err := redis.Int(proxy.Do("GET", key))
		require.NoError(t, err)
		require.Equal(t, i, got)
	}

	shardOf := u.ring("twemproxy", "/etc/twemproxy/twemproxy.yml")
	want := map[string][]string{}
	for _, key := range keys {
		want[shardOf(key)] = append(want[shardOf(key)], key)
	}
	for _, shard := range []string{"redis-1", "redis-2", "redis-3"} {
		out, _ := u.run("lab", "exec", u.name, shard, "redis-cli", "--raw", "keys", "user:*") // the lab's own traffic writes keys, too
		held := strings.Fields(out)
		slices.Sort(held)
		slices.Sort(want[shard])
		require.Equal(t, want[shard], held, shard)
		t.Logf("%s holds %d of %d keys", shard, len(held), len(keys))
		require.GreaterOrEqual(t, len(held), 200, shard)
		require.LessOrEqual(t, len(held), 470, shard)
	}

	u.changesNothing()
	_, words := u.run("lab", "up", "sharded-redis", "--name", u.name, "--free-ports")
	require.Contains(t, words, "nothing to change")
	u.run("lab", "down", u.name)
	require.True(t, u.state().Empty())
}

// ring builds the hash ring that the proxy's configuration inside the container describes.
func (u *user) ring(node, file string) func(key string) string {
	u.t.Helper()
	text, _ := u.run("lab", "exec", u.name, node, "cat", file)
	hash := regexp.MustCompile(`(?m)^\s*hash:\s*(\S+)`).FindStringSubmatch(text)
	require.NotNil(u.t, hash, text)
	require.Regexp(u.t, `(?m)^\s*distribution:\s*ketama`, text)
	var servers []model.RingServer
	for _, m := range regexp.MustCompile(`(?m)^\s*-\s*(\S+:\d+):(\d+)(?:\s+(\S+))?\s*$`).FindAllStringSubmatch(text, -1) {
		name := m[1]
		if m[3] != "" {
			name = m[3]
		}
		weight, err := strconv.Atoi(m[2])
		require.NoError(u.t, err)
		servers = append(servers, model.RingServer{Name: name, Weight: weight})
	}
	require.Len(u.t, servers, 3, text)
	placed, err := model.NewRing(hash[1], servers)
	require.NoError(u.t, err)
	return func(key string) string { return servers[placed.Place([]byte(key))].Name }
}

func TestKilledAtTenMomentsTheNextUpCompletesAndDownLeavesNothing(t *testing.T) {
	u := newUser(t, "kill")
	begin := time.Now()
	want := len(u.nodesAfterUp())
	whole := time.Since(begin)
	u.run("lab", "down", u.name)

	const moments = 10
	random := rand.New(rand.NewPCG(3, 5))
	for i := range moments {
		after := whole*time.Duration(i)/moments + time.Duration(random.Int64N(int64(whole/moments)))
		cmd := u.command(t.Context(), "lab", "up", "sharded-redis", "--name", u.name, "--free-ports")
		require.NoError(t, cmd.Start())
		timer := time.NewTimer(after)
		<-timer.C
		require.NoError(t, cmd.Process.Kill())
		_ = cmd.Wait()
		t.Logf("killed after %s with %d containers", after.Round(time.Millisecond), len(u.state().Containers))
		if i%3 != 2 { // every third time, down has to work on its own
			require.Len(t, u.nodesAfterUp(), want)
			u.changesNothing()
		}
		if _, words, code := u.try("lab", "down", u.name); code != 0 {
			require.Contains(t, words, "is not running") // killed before it started
		}
		require.True(t, u.state().Empty(), "%+v", u.state())
	}
}

func (u *user) nodesAfterUp() []engine.Container {
	u.t.Helper()
	u.up("sharded-redis")
	nodes := workspace.Lab{State: u.state()}.Nodes()
	for _, c := range nodes {
		require.Equal(u.t, engine.PhaseRunning, c.Phase, c.Name)
	}
	return nodes
}

func TestTwoUpsAtOnceTakeTurns(t *testing.T) {
	u := newUser(t, "two")
	var both sync.WaitGroup
	words := make([]string, 2)
	for i := range words {
		both.Go(func() {
			out, err := u.command(t.Context(), "lab", "up", "sharded-redis", "--name", u.name, "--free-ports").CombinedOutput()
			if err != nil {
				t.Errorf("up %d: %v\n%s", i, err, out)
			}
			words[i] = string(out)
		})
	}
	both.Wait()
	all := strings.Join(words, "")
	waiting := "is working on " + u.name + "; waiting for it to finish" // it is repeated during a long wait
	require.NotEqual(t, strings.Contains(words[0], waiting), strings.Contains(words[1], waiting), all)
	require.Equal(t, 1, strings.Count(all, "nothing to change"), all)
	u.changesNothing()
	u.run("lab", "down", u.name)
}

// upOutput is what the tests read from `ddsctl lab up -o json`.
type upOutput struct {
	Changed   bool
	Outcomes  []plan.Outcome
	Addresses []workspace.Address
}
