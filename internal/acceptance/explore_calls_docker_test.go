//go:build linux

package acceptance

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// sweptProject is a copy of a project in testdata.
type sweptProject struct {
	project       string
	folder, tests string
	binary, host  string
}

func newTicketShop(t *testing.T, project string) sweptProject {
	t.Helper()
	return newSweptProject(t, "tickets", project)
}

func newSweptProject(t *testing.T, source, project string) sweptProject {
	t.Helper()
	if os.Getenv("DDSCTL_CALLS_TEST") == "" {
		t.Skip("takes minutes: make calls-test")
	}
	t.Parallel()
	client := dockerEngine(t)
	binary, err := built()
	require.NoError(t, err)
	root := t.TempDir()
	folder := filepath.Join(root, filepath.Base(source))
	s := sweptProject{project, folder, filepath.Join(root, "tests"), binary, client.Address()}
	require.NoError(t, os.CopyFS(s.folder, os.DirFS(repository+"testdata/"+source)))
	require.NoError(t, os.WriteFile(filepath.Join(s.folder, ".env"), []byte("PROJECT="+project+"\n"), 0o600))
	t.Cleanup(func() { leftNothing(t, client, project) })
	return s
}

func (s sweptProject) command(args ...string) *exec.Cmd {
	cmd := exec.Command(s.binary, args...)
	cmd.Env = append(os.Environ(), "DOCKER_HOST="+s.host, "DDSCTL_NODE_BINARY="+s.binary)
	cmd.Dir = filepath.Dir(s.folder)
	return cmd
}

func (s sweptProject) run(t *testing.T, args ...string) {
	t.Helper()
	out, err := s.command(args...).CombinedOutput()
	require.NoError(t, err, "%s", out)
}

// explore runs a sweep, and saves its findings.
func (s sweptProject) explore(t *testing.T, flags ...string) (r calls.Result) {
	t.Helper()
	cmd := s.command(append([]string{"explore", s.folder, "--calls", "--save", s.tests, "-o", "json"}, flags...)...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(out, &r))
	return r
}

// sweep requires a verdict for each fault that its call's protocol allows.
func (s sweptProject) sweep(t *testing.T) calls.Result {
	t.Helper()
	r := s.explore(t, "--hold=1500ms", "--budget=30m")
	for _, o := range r.Outcomes {
		require.NotEqual(t, expect.Unknown, o.Verdict, "%s: %s", o.Words(), o.Why)
	}
	for _, u := range r.Untried {
		reasons := "does not work with PostgreSQL|a pipeline cannot be duplicated"
		if u.Kind == "hang" {
			reasons = "usually wait for a required call|the user does not wait|a poll waits"
		}
		require.Regexp(t, reasons, u.Why, u.Words())
	}
	require.Empty(t, r.Unexplained)
	require.Greater(t, len(r.Outcomes), 50)
	return r
}

// play runs a scenario on the running project, which keeps what earlier runs have broken.
func (s sweptProject) play(t *testing.T, file string) record.Record {
	t.Helper()
	out, _ := s.command("scenario", "run", file, "-o", "json").Output() // the verdict is in the output
	var runs []record.Record
	require.NoError(t, json.Unmarshal(out, &runs), "%s", out)
	require.Len(t, runs, 1)
	return runs[0]
}

func TestCallsOfATicketShopShowItsFiveFlaws(t *testing.T) {
	s := newTicketShop(t, "tickets")
	findings := s.sweep(t).Findings
	for invariant, link := range map[string]string{
		"no seat is held forever":               "api->redis",
		"no order is charged twice":             "api->payments",
		"no charge earns points twice":          "payments->loyalty",
		"no order is stored twice":              "api->db",
		"every confirmed order gets its ticket": "worker->mail",
	} {
		found := slices.ContainsFunc(findings, func(f calls.Finding) bool {
			return f.Invariant == invariant && f.Call.Link() == link && f.Repeated
		})
		require.True(t, found, "%s, because of %s", invariant, link)
	}
	for i, f := range findings {
		t.Run(f.Name(), func(t *testing.T) {
			own := newTicketShop(t, fmt.Sprint("tickets-", i+1))
			require.NoError(t, os.CopyFS(own.tests, os.DirFS(s.tests)))
			own.requireFailures(t, filepath.Join(own.tests, f.Name()+".yaml"))
		})
	}
}

// start starts or updates the project with its workloads.
func (s sweptProject) start(t *testing.T) {
	t.Helper()
	s.run(t, "lab", "up", s.folder)
	s.run(t, "traffic", "start", s.project)
}

// requireFailures requires that a scenario fails ten times out of ten, and only in its check after the fault.
func (s sweptProject) requireFailures(t *testing.T, file string) {
	t.Helper()
	t.Cleanup(func() { s.run(t, "lab", "down", s.project, "-v") })
	s.start(t)
	for n := 1; n <= 10; n++ {
		run := s.play(t, file)
		require.Equal(t, expect.Fails, run.Verdict, "run %d: %+v", n, run.Steps)
		for _, step := range run.Steps {
			if step.Phase != "after" {
				require.Equal(t, record.Done, step.State, "run %d: %s: %s", n, step.Text, step.Error)
			}
		}
		t.Logf("run %d fails", n)
	}
}

func TestCallsOfATicketShopShowNothingOnceItIsFixed(t *testing.T) {
	s := newTicketShop(t, "tickets-fixed")
	for _, file := range []string{"api.py", "loyalty.py", "worker.py"} {
		require.NoError(t, os.Rename(filepath.Join(s.folder, "fixed", file), filepath.Join(s.folder, file)))
	}
	require.Empty(t, s.sweep(t).Findings)
}
