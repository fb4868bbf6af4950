//go:build linux

package acceptance

import (
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/lib/redact"
)

// marker is what the service of testdata/trial/marker.txtar prints.
const marker = "markedheronword"

// markerCase is a command that must not pass the marker on. It runs in the project's folder. In its arguments, which
// are separated by spaces, NAME is the project, OUT an empty folder, and _ a space.
type markerCase struct {
	command, args string
	// proof matches the output, followed by the files in OUT, only if the command has done its work.
	proof string
}

// withheld matches the note in the place of the marker, and failedStart the error of the broken service.
var (
	withheld    = strings.Trim(redact.Withheld, "()")
	failedStart = `exited with code 3.*` + withheld
)

// The cases, by the state of the project in which they run.
var (
	whileDown = []markerCase{
		{"explore", ". --only kill_db --hold 3s --html OUT/a.html --save OUT",
			`db is a single point.*The log is in \S+\.log.*<h1>How .*The log is in`},
		{"experiment", ". -o markdown", `\| db is killed \| all`},
		{"experiment", ". --before base --fault pause_db --should not-harm -o json",
			`measurements of each round are in`},
		{"lab test", ". --trust --only experiments --record OUT/a.jsonl", `"nodes"`},
		{"lab export", ". --format compose", `/app/start.sh`},
		{"lab show", ". -o json", `"web"`},
	}
	whileDownAndBroken = []markerCase{
		{"explore", ". -o json", failedStart + `.*its log is in \S+\.log`},
		{"scenario run", "outage.yaml -o junit --out OUT", failedStart + `.*its log is in \S+\.log`},
		{"experiment", ". -o junit", failedStart + `.*its log is in \S+\.log`},
		{"experiment", ". --before HEAD --fault kill_db -o markdown", `exited with code 3.* log is in \S+after\.log`},
	}
	whileUp = []markerCase{
		{"lab up", ". --debug -o json", `is up`},
		{"traffic start", "NAME users", `users`},
		{"traffic set", "NAME users --rate 6", `users`},
		{"lab list", "-o json", `"slug"`},
		{"lab url", "NAME", `web|publish`},
		{"lab shell", "NAME -- echo it_ran", `it ran`},
		{"explore", "NAME --only kill_db --hold 3s -o json", `"log_note": ".*lab logs --lab NAME`},
		{"explore", "NAME --only kill_db --hold 3s -o junit", `<failure.*lab logs --lab NAME`},
		{"explore", "NAME --calls --only error --budget 40s -o json", `"outcomes"`},
		{"scenario run", "outage.yaml --lab NAME -o junit", `does not match another.*` + withheld},
		{"scenario report", "outage -o json", withheld},
		{"scenario report", "outage --html OUT/a.html --pictures OUT", `<h1>The database is killed.*<svg`},
		{"scenario measure", "outage.yaml --lab NAME --out OUT/model.yaml", `web:`},
		{"traffic start", "NAME users", `users`},
		{"tap", "NAME --for 3s -o json --diagram OUT/a.mmd", `"web".*sequenceDiagram`},
		{"fault inject kill", "NAME db", `db`},
		{"fault list", "NAME -o json", `"kill"`},
		{"traffic show", "NAME --show-failed -o json", `"status": 500`},
		{"lab watch", "NAME --once -o json", `"nodes"`},
		{"dash", "NAME --after 2s --snapshot -", `web`},
		{"dash", "NAME --after 2s --snapshot OUT/a.svg", `<svg`},
		{"fault heal", "NAME --all", `heal`},
		{"doctor", "--no-wire -o json", `"check"`},
	}
	// duringIncident runs while `ddsctl incident` waits.
	duringIncident = []markerCase{
		{"incident changes", "--lab NAME", `recent changes`},
		{"incident answer", "--lab NAME web slow", `web slow.*points`},
		{"incident reveal", "--lab NAME", `Debriefing`},
	}
	whileUpAndBroken = []markerCase{
		{"traffic stop", "NAME", `users`},
		{"lab exec", "NAME web touch /tmp/sick", `^$`},
		{"lab status", "NAME -o json", `exit code 1.*` + withheld},
		{"lab scale", "NAME web=2", failedStart},
		{"lab restart", "NAME web", failedStart},
		{"lab apply", "NAME -o json", failedStart},
		{"lab up", ".", failedStart + `.*ddsctl lab logs web`},
		{"lab down", "NAME --volumes", `removed`},
	}
	whileAttached = []markerCase{
		{"attach", "--network NAME -o json", `"web"`},
		{"lab watch", "NAME --once -o json", `"web"`},
		{"detach", "NAME", `detached`},
	}
)

// ranApart are the commands that TestWhatAServicePrintsStaysOnTheMachine runs without a markerCase.
var ranApart = []string{"lab logs", "incident", "incident hint"}

// cannotSeeOutput has the commands that get no text from the containers of a user's own project, by the reason.
var cannotSeeOutput = map[string][]string{
	"they only list other commands": {"class", "exercise", "fault", "image", "lab", "node", "scenario", "traffic"},
	"they read only files": {
		"exercise export", "exercise grade", "exercise hint", "exercise list", "exercise progress", "exercise show",
		"fault kinds", "incident list", "lab init", "lab lint", "lab migrate", "lab schema", "lab seal", "manual",
		"scenario lint", "scenario list", "scenario schema", "scenario show", "scenario simulate", "traffic compare",
		"version",
	},
	"they handle a class's data, and start no lab": {
		"class accept", "class assign", "class assignments", "class auto", "class backup", "class export",
		"class import", "class join", "class link", "class mark", "class regrade", "class restore", "class roster",
		"class serve", "class source", "class status", "class submit",
	},
	"they need a lab with exercises, which is made for learners": {
		"design", "exercise answer", "exercise check", "exercise watch", "implement", "learn", "lecture",
	},
	"they handle images, and run no service": {
		"image build", "image docs", "image export", "image import", "image list", "image load",
	},
	"they run in the background, and print to nobody": {"fault keep", "lab forward", "scenario stand-by"},
	"it only sends requests to an address":            {"traffic run"},
}

func TestEveryCommandIsSearchedForTheMarkerOrCannotSeeIt(t *testing.T) {
	covered := slices.Clone(ranApart)
	for _, c := range slices.Concat(whileDown, whileDownAndBroken, whileUp, duringIncident, whileUpAndBroken,
		whileAttached) {
		covered = append(covered, c.command)
	}
	for _, commands := range cannotSeeOutput {
		covered = append(covered, commands...)
	}

	var all, open []string
	eachCommand(func(name string, _ *cobra.Command) {
		all = append(all, name)
		sharesCodeWithKill := strings.HasPrefix(name, "fault inject")
		if !isRole(name) && !sharesCodeWithKill && !slices.Contains(covered, name) {
			open = append(open, name)
		}
	})
	assert.Empty(t, open, "give each a markerCase, or add it to cannotSeeOutput")
	assert.Subset(t, all, covered)
}
