package repotest

import (
	"path"
	"regexp"
	"strings"
	"testing"
)

// notRunners lists the packages that carry out steps or begin a trial, but need no test of the contract, and why.
var notRunners = map[string]string{
	"scenarios/trial":             "it is the guard itself",
	"scenarios/simulate":          "nothing else can reach a simulation",
	"scenarios/experiment/rounds": "it measures through package experiment",
	"internal/learn/incident":     "the learner is meant to change the lab, and a curtain guards the hidden faults",
	"internal/learn/grader":       "it measures through package exercise",
	"internal/learn/labtest":      "it measures through package exercise",
}

var measuresALab = regexp.MustCompile(
	`(?m)^[^/\n]*\b(step\.Runner\{|new\(step\.Runner|trial\.Begin\(|exercise\.Collect\()`)

func TestEveryRunnerKeepsTheContractOfTrials(t *testing.T) {
	t.Chdir(root)
	runners, tested := map[string]bool{}, map[string]bool{}
	for _, s := range sources(t) {
		switch text, dir := read(t, s.file), path.Dir(s.file); {
		case s.test():
			tested[dir] = tested[dir] || strings.Contains(text, "trialtest.Contract(t, ")
		case measuresALab.MatchString(text):
			runners[dir] = true
		}
	}

	for dir := range runners {
		if !tested[dir] && notRunners[dir] == "" {
			t.Errorf("%s measures a lab: begin a trial.Trial, and add a test that calls trialtest.Contract", dir)
		}
	}
	for dir := range notRunners {
		if !runners[dir] {
			t.Errorf("%s no longer measures a lab: remove it from notRunners", dir)
		}
	}
}
