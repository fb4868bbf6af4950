package main

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const (
	slowFile = ".ci/tests/slow.txt"
	// shortSweep follows TestCallsOf in the name of a test.
	shortSweep = "AWorker"
)

var (
	slowHeading = regexp.MustCompile(`^\[([a-z]+)\] (\d+|always)$`)
	testName    = regexp.MustCompile(`(?m)^func (Test\w+)\(`)
	// systemName matches the name of a Go file that is not compiled for every system.
	systemName = regexp.MustCompile(`_(linux|darwin|windows|unix|other)(_\w+)?\.go$`)
	// systemCode matches a build constraint, or the import of a package that differs between systems.
	systemCode = regexp.MustCompile(`(?m)^(//go:build |\t"syscall"|\t"golang\.org/x/sys/)`)
)

// addRepresentatives lets a few suites represent all of their kind, if the code that runs them has changed.
func (c *catalogue) addRepresentatives() {
	runtime := codeWithin("runtime", "scenarios/traffic", "go.mod")
	isRuntime := func(file string) bool { return runtime(file) || c.onlyRuntimeUses(file) }
	// These are short, and together they have Redis, HTTP and etcd, and faults on links and on nodes.
	for _, slug := range []string{"sharded-redis", "deadlines", "etcd-cluster"} {
		s := c.find(labKind, slug)
		s.triggers = append(s.triggers, trigger{rank: fixedSet, subject: "the runtime", matches: isRuntime})
	}
	for _, r := range []struct {
		kind  kind
		name  string
		paths []string
	}{
		{labKind, "sharded-redis", []string{
			"labs/code/compose", "scenarios/live", "scenarios/play",
			learn + "/grader", learn + "/labenv", learn + "/lessonrun", learn + "/labtest",
		}},
		{patternKind("python"), "etcd-locks", []string{learn + "/implement", commands + "/implement"}},
		{briefKind, "search", []string{learn + "/design", commands + "/design"}},
		{incidentKind, "faas-2fa", []string{learn + "/incident", commands + "/incident"}},
		{callsKind, shortSweep, []string{"internal/run/explore", "scenarios/explore/calls", commands + "/explore"}},
		{pageKind, "explore", []string{"scenarios/explore"}},
		{pageKind, authorsPage, []string{
			"internal/class", commands + "/class", commands + "/lab/example",
			"labs/code/labs/class.go", "labs/code/internal/classcopy", "labs/code/labs/mounts.go",
			learn + "/grader/taskcopy.go",
		}},
	} {
		c.addTested(c.find(r.kind, r.name), "the code that runs it", r.paths...)
	}
}

// addSweep adds one short test of `make calls-test`, because all of them would fill a plan.
func (c *catalogue) addSweep() {
	const project = "testdata/calls/blocking-pop"
	s := c.add(callsKind, shortSweep, sweepDuration, own(c.codeIn(project)))
	for _, image := range slices.Sorted(maps.Keys(c.imagesIn(c.text(within(project), project)))) {
		s.needs = append(s.needs, c.build(image))
	}
	// If the test had another name, the step would run nothing, and pass.
	tests := c.text(within(acceptance), c.glob(acceptance+"/*_test.go")...)
	if !strings.Contains(tests, "func TestCallsOf"+shortSweep) {
		c.fail(fmt.Errorf("the name of no test starts with TestCallsOf%s: update the program ciplan", shortSweep))
	}
}

// codeIn is like codeWithin, but records an error for a path that has been moved, which would never match again.
func (c *catalogue) codeIn(paths ...string) func(string) bool {
	for _, p := range paths {
		if !c.exists(p) {
			c.fail(fmt.Errorf("%s does not exist: update %s or the program ciplan", p, slowFile))
		}
	}
	return codeWithin(paths...)
}

// addSlowTests adds the groups of slowFile.
func (c *catalogue) addSlowTests() {
	files := c.testFiles()
	var group *suite
	for line := range strings.Lines(c.read(slowFile)) {
		line = strings.TrimSpace(line)
		heading := slowHeading.FindStringSubmatch(line)
		switch {
		case line == "" || line[0] == '#':
		case heading != nil && heading[2] == "always":
			group = &suite{} // .ci/run has a step for it, so no plan chooses it
		case heading != nil:
			estimate, err := strconv.Atoi(heading[2])
			c.fail(err)
			group = c.add(slowKind, heading[1], minutes(estimate))
		case group == nil:
			c.fail(fmt.Errorf("%s: %s is in no group", slowFile, line))
		case !strings.HasPrefix(line, "Test"):
			c.addTested(group, "the tested code", line)
		case files[line] == nil: // a slow test with a new name would return to `make test` unnoticed
			c.fail(fmt.Errorf("%s lists %s, which does not exist", slowFile, line))
		default:
			group.triggers = append(group.triggers, trigger{codeTest, "a test", within(files[line]...), 0})
			if strings.Contains(c.text(within(files[line]...), files[line]...), "composetest.") {
				group.needs = []prerequisite{dockerCompose}
			}
		}
	}
}

// testFiles returns the files that declare a test, by its name.
func (c *catalogue) testFiles() map[string][]string {
	files := map[string][]string{}
	for _, file := range c.below(".") {
		if strings.HasSuffix(file, "_test.go") {
			for _, match := range testName.FindAllStringSubmatch(c.read(file), -1) {
				files[match[1]] = append(files[match[1]], file)
			}
		}
	}
	return files
}

// addOtherSystems adds the checks for macOS and Windows, which compile everything again.
func (c *catalogue) addOtherSystems() {
	c.add(vetKind, "macOS and Windows", minutes(8), trigger{codeTest, "code for some systems", c.dependsOnSystem, 0})

	handlesWindows := c.codeIn(".ci/platforms/windows", ".ci/platforms/wine", acceptance+"/testdata/windows",
		"lib/paths", "lib/quote")
	forWindows := func(file string) bool {
		return handlesWindows(file) || path.Ext(file) == ".go" && strings.Contains(path.Base(file), "windows")
	}
	c.add(wineKind, "quick", minutes(8), trigger{codeTest, "code for Windows", forWindows, 0})
}

// dependsOnSystem reports whether a file can break the build for one system and not for another.
func (c *catalogue) dependsOnSystem(file string) bool {
	if file == "go.mod" || systemName.MatchString(file) {
		return true
	}
	if path.Ext(file) != ".go" || !c.exists(file) {
		return false
	}
	text := c.read(file)
	return !strings.Contains(text, "//go:build ignore\n") && systemCode.MatchString(text)
}
