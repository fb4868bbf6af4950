//go:build linux

package acceptance

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
)

// runningWithLibraries starts a project in testdata/calls, after some commands have fetched its libraries.
func runningWithLibraries(t *testing.T, name string, commands ...string) sweptProject {
	t.Helper()
	s := newSweptProject(t, "calls/"+name, name)
	s.fetchLibraries(t, commands...)
	t.Cleanup(func() { s.run(t, "lab", "down", s.project, "-v") })
	s.start(t)
	return s
}

// fetchLibraries adds the files for PostgreSQL's image to the project, and runs some commands in its folder.
func (s sweptProject) fetchLibraries(t *testing.T, commands ...string) {
	t.Helper()
	require.NoError(t, os.CopyFS(filepath.Join(s.folder, "postgres"), os.DirFS(repository+"testdata/apps/postgres")))
	for _, command := range commands {
		words := strings.Fields(command)
		fetch := exec.CommandContext(t.Context(), words[0], words[1:]...)
		fetch.Dir = s.folder
		out, err := fetch.CombinedOutput()
		require.NoError(t, err, "%s\n%s", command, out)
	}
}

const fetchJar = "mvn --batch-mode --quiet dependency:copy -DoutputDirectory=lib -Dartifact="

func TestCallsOfAWebhookShowTheEventThatItSkips(t *testing.T) {
	const fetch = "npm install --silent --ignore-scripts --prefix . express@5.1.0 ioredis@5.6.1 pg@8.16.0"
	r := runningWithLibraries(t, "skipped-write", fetch).explore(t, "--only", "error,lose-response")
	var texts []string
	for _, f := range r.Findings {
		require.Empty(t, f.Also)
		_, effect, _ := strings.Cut(f.Text, ", ")
		texts = append(texts, f.Kind+" "+f.Call.Operation+": "+effect)
	}
	const missing = ", and this write is missing: webhook → db INSERT bundles"
	require.ElementsMatch(t, []string{
		"lose-response SET: the user gets 200" + missing,
		"error INSERT: the user gets 500, tries again and gets 200" + missing,
	}, texts)
	require.Empty(t, r.Notes())
}

func TestCallsOfAWarmJDBCPoolHaveNames(t *testing.T) {
	s := runningWithLibraries(t, "warm-jdbc", fetchJar+"org.postgresql:postgresql:42.7.4",
		fetchJar+"com.zaxxer:HikariCP:5.1.0", fetchJar+"org.slf4j:slf4j-api:1.7.36")
	s.run(t, "traffic", "show", s.project, "--for", "12s") // the driver prepares a statement at its fifth use
	r := s.explore(t, "--only", "error")
	require.Equal(t, []string{"error commit → db COMMIT: " + calls.NoLostWrite}, findingsOf(r))
	require.Equal(t, "commit → db INSERT assets", r.Findings[0].Measured)
	require.Empty(t, r.Notes())
}

func TestCallsOfAClientThatIgnoresTheBodyOfAnErrorShowItsLeak(t *testing.T) {
	s := runningWithLibraries(t, "empty-error", fetchJar+"org.apache.httpcomponents:httpclient:4.5.14",
		fetchJar+"org.apache.httpcomponents:httpcore:4.4.16", fetchJar+"commons-logging:commons-logging:1.2")
	r := s.explore(t, "--target", "http://leak:8000/", "--only", "error,outage", "--recovery", "5s")
	require.Equal(t, []string{"outage leak → upstream GET /: " + calls.WorksAgain}, findingsOf(r))
}

func TestCallsOfAColdCacheShowThatItKeepsAFailure(t *testing.T) {
	s := runningProject(t, "cold-cache")
	r := s.explore(t, "--target", "http://voices:8000/", "--recovery", "5s")
	require.Equal(t, []string{"error voices → upstream GET /: " + calls.WorksAgain}, findingsOf(r))
	require.Contains(t, r.Findings[0].Text, "for the first user after a start")
	s.requireFailingScenario(t, r.Findings[0], "2 B instead of")
}
