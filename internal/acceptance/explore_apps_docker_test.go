//go:build linux

package acceptance

import (
	"cmp"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// realApp is a Compose project in testdata/apps.
type realApp struct {
	name    string
	fetch   string // runs in the project's folder on this machine, and provides what the build copies
	service string
	port    string
	path    string
	text    string // is on the healthy page
	links   []string
	folder  string // default: the name
	// check takes the place of the usual sweep with only a URL.
	check func(runningApp)
}

var realApps = []realApp{
	{
		name: "wordpress", service: "wordpress", port: "80", path: "/", text: "Hello world!",
		links: []string{"client->wordpress", "wordpress->db"},
	},
	{
		name: "gitea", service: "gitea", port: "3000", path: "/explore/repos", text: "No matching results found",
		fetch: "micromamba create --quiet --yes --no-deps --prefix ./release --channel conda-forge gitea=1.25.5",
		links: []string{"client->gitea", "gitea->db", "gitea->redis"},
	},
	{
		name: "spring", service: "notes", port: "8080", path: "/notes", text: "Water the plants",
		fetch: "mvn --batch-mode --quiet package",
		links: []string{"client->notes", "notes->db"},
	},
	{
		name: "pymysql", service: "web", port: "8000", path: "/", text: "ordered", check: runningApp.checkDefaultTLS,
		fetch: "python3 -m pip install --quiet --target vendor pymysql==1.2.4",
	},
	{name: "login", folder: "wordpress", path: "/", text: "Hello world!", check: runningApp.checkWriteBehindLogin},
}

// appTry is a try or a finding in the output of a sweep.
type appTry struct {
	Call struct {
		From, To, Operation, Name string
		Number                    int
	}
	Kind     string
	Verdict  expect.Verdict
	Text     string
	Repeated bool
	Remarks  []string
}

func (try appTry) link() string { return try.Call.From + "->" + try.Call.To }

type appSweep struct {
	Outcomes, Findings []appTry
	messages           string
}

func TestRealApplicationsAreSwept(t *testing.T) {
	selected := os.Getenv("DDSCTL_APPS")
	if selected == "" {
		t.Skip("takes half an hour: make apps-test")
	}
	apps := realApps
	if selected != "all" {
		apps = nil
		for name := range strings.SplitSeq(selected, ",") {
			i := slices.IndexFunc(realApps, func(app realApp) bool { return app.name == name })
			require.NotEqual(t, -1, i, "testdata/apps has no application %q", name)
			apps = append(apps, realApps[i])
		}
	}
	for _, app := range apps {
		t.Run(app.name, func(t *testing.T) {
			site := startApp(t, app)
			if app.check != nil {
				app.check(site)
				return
			}
			scenarios := t.TempDir()
			result := site.sweep("--target", site.target(), "--save", scenarios)
			site.awaitHealthyPage()

			for _, link := range app.links {
				judged := slices.ContainsFunc(result.Outcomes, func(try appTry) bool {
					return try.link() == link && try.Verdict != expect.Unknown
				})
				assert.True(t, judged, "no try has hit %s", link)
				if !strings.HasPrefix(link, "client->") {
					site.checkHitByHand(link)
				}
			}
			for _, finding := range result.Findings {
				site.checkFindingByHand(finding)
			}
			saved, err := filepath.Glob(filepath.Join(scenarios, "*.yaml"))
			require.NoError(t, err)
			assert.GreaterOrEqual(t, len(saved), len(result.Findings), "each finding has a scenario")
			for _, file := range saved {
				site.checkScenarioFails(file)
			}
			site.awaitHealthyPage()
		})
	}
}

// runningApp is an application that ddsctl has started before the sweep, so that the sweep cannot recreate it.
type runningApp struct {
	*user
	app    realApp
	folder string
}

func startApp(t *testing.T, app realApp) runningApp {
	t.Helper()
	root := t.TempDir()
	require.NoError(t, os.CopyFS(root, os.DirFS(repository+"testdata/apps")))
	folder := filepath.Join(root, cmp.Or(app.folder, app.name))
	if app.fetch != "" {
		words := strings.Fields(app.fetch)
		fetch := exec.CommandContext(t.Context(), words[0], words[1:]...)
		fetch.Dir = folder
		out, err := fetch.CombinedOutput()
		require.NoError(t, err, "%s\n%s", app.fetch, out)
	}
	site := runningApp{newUser(t, app.name), app, folder}
	t.Cleanup(func() { _ = site.command(context.Background(), "lab", "down", site.name, "-v").Run() })
	site.up()
	return site
}

func (s runningApp) up() {
	s.t.Helper()
	// The image of PostgreSQL is built outside the project's folder, which needs --trust.
	_, messages, code := s.tryWithin(30*time.Minute, "lab", "up", s.folder, "--name", s.name, "--trust")
	require.Zero(s.t, code, messages)
	s.awaitHealthyPage()
}

func (s runningApp) target() string { return "http://" + s.app.service + ":" + s.app.port + s.app.path }

func (s runningApp) sweep(flags ...string) (result appSweep) {
	s.t.Helper()
	out, messages, code := s.tryWithin(20*time.Minute,
		append([]string{"explore", s.name, "--calls", "--budget", "3m", "-o", "json"}, flags...)...)
	result.messages = messages
	s.t.Log(messages)
	require.Zero(s.t, code)
	require.NoError(s.t, os.WriteFile(filepath.Join(s.t.ArtifactDir(), "sweep.json"), []byte(out), 0o600))
	require.NoError(s.t, json.Unmarshal([]byte(out), &result))
	return result
}

// appVisit is what a user got without ddsctl's traffic client. The status is 0 if there was no response in time.
type appVisit struct {
	status  int
	healthy bool
}

// visitTimeout is as long as a sweep lets an optional call hold up a page.
const visitTimeout = 10 * time.Second

func (s runningApp) visit() appVisit {
	s.t.Helper()
	client := http.Client{Timeout: visitTimeout, Transport: &http.Transport{DisableKeepAlives: true}}
	response, err := client.Get("http://" + s.publishedAddress() + s.app.path)
	if err != nil {
		return appVisit{}
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	complete := err == nil && strings.Contains(string(body), s.app.text)
	return appVisit{response.StatusCode, response.StatusCode == http.StatusOK && complete}
}

// publishedAddress is looked up for each visit, because the engine chooses another port after a restart.
func (s runningApp) publishedAddress() string {
	s.t.Helper()
	for _, container := range s.state().Containers {
		for _, port := range container.Ports {
			if port.Host != 0 {
				return "127.0.0.1:" + strconv.Itoa(int(port.Host))
			}
		}
	}
	require.FailNow(s.t, "the application is not running")
	return ""
}

func (s runningApp) awaitHealthyPage() {
	s.t.Helper()
	deadline := time.Now().Add(5 * time.Minute)
	for visit := s.visit(); !visit.healthy; visit = s.visit() {
		require.True(s.t, time.Now().Before(deadline), "the page does not work: status %d", visit.status)
		time.Sleep(time.Second)
	}
}

// visitWithFault visits the page during a fault on requests, and requires that the fault hits.
func (s runningApp) visitWithFault(link string, flags ...string) appVisit {
	s.t.Helper()
	s.awaitHealthyPage()
	s.run(append([]string{"fault", "inject", "request", link, "--lab", s.name}, flags...)...)
	defer s.run("fault", "heal", "--all", "--lab", s.name)
	visit := s.visit()
	out, _ := s.run("fault", "list", "--lab", s.name, "-o", "json")
	var faults []struct{ Hits int }
	require.NoError(s.t, json.Unmarshal([]byte(out), &faults))
	require.Len(s.t, faults, 1)
	assert.Positive(s.t, faults[0].Hits, "%s", out)
	s.t.Logf("by hand, %s %v: %+v, %d hits", link, flags, visit, faults[0].Hits)
	return visit
}

// checkHitByHand shows without the sweep's own judgement that faults reach a link.
func (s runningApp) checkHitByHand(link string) {
	s.t.Helper()
	s.visitWithFault(link, "--action", "error")
}

func (s runningApp) checkFindingByHand(finding appTry) {
	s.t.Helper()
	s.t.Log("finding:", finding.Text)
	assert.True(s.t, finding.Repeated, "unconfirmed: %s", finding.Text)
	call := finding.Call
	flags := []string{"--operation", cmp.Or(call.Name, call.Operation), "--nth", strconv.Itoa(call.Number)}
	switch finding.Kind {
	case "hang", "hold-response":
		flags = append(flags, "--action", "hold-response", "--delay", (2 * visitTimeout).String())
	case "hold-request":
		flags = append(flags, "--action", finding.Kind, "--delay", (2 * visitTimeout).String())
	case "error", "lose-response", "duplicate", "pieces":
		flags = append(flags, "--action", finding.Kind)
	default:
		return // a kill or an outage needs several steps, which its scenario has
	}
	assert.False(s.t, s.visitWithFault(finding.link(), flags...).healthy, "does not repeat: %s", finding.Text)
}

// checkScenarioFails requires that a scenario fails because of its fault, and not in an earlier step.
func (s runningApp) checkScenarioFails(file string) {
	s.t.Helper()
	s.awaitHealthyPage()
	out, messages, _ := s.try("scenario", "run", file, "--lab", s.name, "--trust", "--out", s.t.TempDir(), "-o", "json")
	var runs []record.Record
	require.NoError(s.t, json.Unmarshal([]byte(out), &runs), messages)
	require.Len(s.t, runs, 1)
	s.t.Logf("%s: %+v", filepath.Base(file), runs[0].Steps)
	assert.Equal(s.t, expect.Fails, runs[0].Verdict, file)
	assert.NotEmpty(s.t, runs[0].Faults, "%s ended before its fault", file)
}
