package main

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	acceptance = "internal/acceptance"
	commands   = "internal/cli"
	learn      = "internal/learn"
	// curvesFolder has recorded measurements.
	curvesFolder = learn + "/recording/builtin/curves"
	// authorsPage is the page whose test follows a lecturer's own lab from its first line to the gradebook.
	authorsPage = "write-a-lab"
	timesFile   = "scenarios/lesson/timing/measured.json"
)

// The estimated durations on two cores. A lab also takes 1.5 times as long as its lesson, for the wrong answers.
const (
	labDuration      = 90 * time.Second // its start and its scenario
	patternDuration  = 10 * time.Minute // with its wrong solutions, which are in Python
	languageDuration = 5 * time.Minute  // a pattern in another language
	briefDuration    = 10 * time.Minute
	incidentDuration = 2 * time.Minute // of each case
	sweepDuration    = 4 * time.Minute
	imageDuration    = time.Minute
	pageDuration     = 3 * time.Minute
	termDuration     = 8 * time.Minute // of authorsPage
)

// languages has the extension of each language of the patterns, except Python. Its name is also that of its image.
var languages = []struct{ name, extension string }{{"go", ".go"}, {"javascript", ".js"}, {"java", ".java"}}

// scenarioLab matches the key of a scenario that names its lab.
var scenarioLab = regexp.MustCompile(`(?m)^lab: *(\S+)`)

// catalogue derives the suites from the files of the repository.
type catalogue struct {
	*source
	suites    []*suite
	roles     map[string]role
	usedRoles map[string]bool
	images    map[string]string // the text of each image's Dockerfile and files
}

// loadSuites returns everything that a plan can choose. Among equally important suites, an earlier one is preferred.
func loadSuites(fsys fs.FS) ([]*suite, error) {
	s := &source{fsys: fsys}
	c := &catalogue{source: s, roles: loadRoles(s), usedRoles: map[string]bool{}, images: map[string]string{}}
	for _, file := range c.glob("images/*/Dockerfile") {
		folder := path.Dir(file)
		c.images[path.Base(folder)] = c.text(isCode, file, folder+"/files")
	}
	c.codeIn(curvesFolder)
	c.addLabs()
	c.addPatterns()
	c.addBriefs()
	c.addIncidents()
	c.addSweep()
	c.addImages()
	c.addSlowTests()
	c.addPages()
	c.addOtherSystems()
	c.addRepresentatives()
	c.addImports(c.find(slowKind, "scripts"))
	c.addModules()
	if c.err != nil {
		return nil, fmt.Errorf("read the repository: %w", c.err)
	}
	return c.suites, nil
}

func (c *catalogue) add(k kind, name string, duration time.Duration, triggers ...trigger) *suite {
	s := &suite{kind: k, name: name, duration: duration, triggers: triggers}
	c.suites = append(c.suites, s)
	return s
}

func own(matches func(string) bool) trigger {
	return trigger{rank: ownFiles, subject: "its files", matches: matches}
}

func (c *catalogue) addLabs() {
	scenarios := map[string][]string{}
	for _, file := range c.glob("scenarios/library/*.yaml") {
		if lab := scenarioLab.FindStringSubmatch(c.read(file)); lab != nil {
			scenarios[lab[1]] = append(scenarios[lab[1]], file)
		}
	}
	lessons := c.lessonDurations()
	for _, file := range c.glob("labs/ch*/*/lab.yaml") {
		folder := path.Dir(file)
		slug := path.Base(folder)
		paths := append(scenarios[slug], folder, acceptance+"/testdata/labs/"+slug+".txtar")
		inPaths, inOtherSuite := within(paths...), within(folder+"/implement", folder+"/incidents.yaml")
		isOwn := func(file string) bool { return inPaths(file) && !inOtherSuite(file) }
		c.addUses(c.add(labKind, slug, labDuration+lessons[slug]*3/2, own(isOwn)), c.text(isOwn, paths...))
	}
}

// lessonDurations returns the measured duration of each lab's lesson.
func (c *catalogue) lessonDurations() map[string]time.Duration {
	var steps map[string]struct{ Seconds float64 }
	if err := json.Unmarshal([]byte(c.read(timesFile)), &steps); err != nil {
		c.fail(fmt.Errorf("%s: %w", timesFile, err))
	}
	lessons := map[string]time.Duration{}
	for name, step := range steps {
		slug, _, _ := strings.Cut(name, "/")
		lessons[slug] += time.Duration(step.Seconds * float64(time.Second))
	}
	return lessons
}

// addPatterns adds a suite for each pattern and language. The one in Python also covers the pattern's checks.
func (c *catalogue) addPatterns() {
	const data = acceptance + "/testdata/implement/"
	for _, file := range c.glob("labs/ch*/*/implement/lab.yaml") {
		folder := path.Dir(file)
		slug := path.Base(path.Dir(folder))
		inPattern := within(folder, data+slug+".yaml", data+"programs/"+slug)
		inPython := func(file string) bool { return inPattern(file) && languageOf(file) == "" }
		python := c.add(patternKind("python"), slug, patternDuration, own(inPython))
		c.addUses(python, c.text(inPython, folder))

		for _, language := range languages {
			name := language.name
			inLanguage := func(file string) bool { return inPattern(file) && languageOf(file) == name }
			s := c.add(patternKind(name), slug, languageDuration, own(inLanguage))
			s.needs = append(slices.Clone(python.needs), c.build(name))
			// A pattern with a solution in the language, besides its starter, is the better test of the language.
			programs := len(slices.DeleteFunc(append(c.below(folder), c.below(data+"programs/"+slug)...),
				func(file string) bool { return !inLanguage(file) }))
			support := within(learn + "/implement/support/" + name)
			s.triggers = append(s.triggers, c.imageTrigger(name, programs),
				trigger{otherUser, "the support files for " + name, support, programs})
		}
	}
}

func languageOf(file string) string {
	for _, language := range languages {
		if path.Ext(file) == language.extension {
			return language.name
		}
	}
	return ""
}

func (c *catalogue) addBriefs() {
	library := trigger{rank: otherUser, subject: "the briefs' library", matches: within("labs/briefs/library")}
	for _, file := range c.glob("labs/briefs/*/lab.yaml") {
		folder := path.Dir(file)
		s := c.add(briefKind, path.Base(folder), briefDuration, own(within(folder)), library)
		c.addUses(s, c.text(within(folder), folder))
	}
}

func (c *catalogue) addIncidents() {
	for _, file := range c.glob("labs/ch*/*/incidents.yaml") {
		slug := path.Base(path.Dir(file))
		cases := strings.Count(c.read(file), "seed:")
		s := c.add(incidentKind, slug, time.Duration(cases)*incidentDuration, own(within(file)))
		s.needs = c.find(labKind, slug).needs
	}
}

// addImages adds the test of each image, which starts its try.yaml.
func (c *catalogue) addImages() {
	for _, file := range c.glob("images/*/try.yaml") {
		folder := path.Dir(file)
		name := path.Base(folder)
		s := c.add(imageKind, name, imageDuration, trigger{codeTest, "its files", codeWithin(folder), 0})
		s.needs = []prerequisite{c.build(name)}
	}
}

// addPages adds the pages of the manual whose commands a test types.
func (c *catalogue) addPages() {
	for _, script := range c.glob(acceptance + "/testdata/documents/*.txtar") {
		name := stem(script)
		page := name + ".md"
		for _, folder := range []string{"docs/authors/", "docs/"} { // docs/ has pointers to the authors' pages
			if !c.exists(page) {
				page = folder + name + ".md"
			}
		}
		s := c.add(pageKind, name, pageDuration, trigger{codeTest, "its files", within(page, script), 0})
		if name == authorsPage {
			s.duration = termDuration
		}
		if strings.Contains(c.text(within(page), page), "docker compose") {
			s.needs = []prerequisite{dockerCompose}
		}
	}
}

// find returns a suite that has been added. If there is none, it records an error and returns an empty one.
func (c *catalogue) find(k kind, name string) *suite {
	for _, s := range c.suites {
		if s.kind == k && s.name == name {
			return s
		}
	}
	c.fail(fmt.Errorf("found no %s %s", k.name, name))
	return &suite{}
}
