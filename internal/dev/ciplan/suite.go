package main

import (
	"path"
	"slices"
	"strings"
	"time"
)

// kind is a family of suites that one command runs together.
type kind struct {
	name string
	// command contains NAMES in place of the names of the suites, separated by commas, or by spaces for buildKind.
	command string
}

var (
	labKind      = kind{"lab", "make labs-test LABS=NAMES"}
	briefKind    = kind{"brief", "make briefs-test BRIEFS=NAMES"}
	incidentKind = kind{"incidents of", "make incidents-test INCIDENTS=NAMES"}
	callsKind    = kind{"sweep of", "make calls-test ONLY=NAMES"}
	imageKind    = kind{"image", "DDSCTL_JAVA_TEST=1 make slow-test SLOW=images ONLY=NAMES"}
	slowKind     = kind{"slow tests", "make slow-test SLOW=NAMES"}
	pageKind     = kind{"page", "make slow-test SLOW=documents ONLY=NAMES"}
	vetKind      = kind{"vet for", "make vet lint-imports"}
	wineKind     = kind{"Wine,", "make windows-test WINDOWS=NAMES"}
)

func patternKind(language string) kind {
	return kind{language + " pattern", "make patterns-test PATTERNS=NAMES PASSES=1 SEARCHES=1 LANGUAGES=" + language}
}

// suite is the smallest thing that a plan can choose, such as one lab.
type suite struct {
	kind     kind
	name     string
	duration time.Duration // an estimate for two cores, without the prerequisites
	needs    []prerequisite
	triggers []trigger
	tested   []string // the folders of the packages that it is meant to test
}

func (s *suite) String() string { return s.kind.name + " " + s.name }

// prerequisite is something that a new machine builds once for all suites. It is built before they start, because
// that would disturb their measurements.
type prerequisite struct {
	kind     kind
	name     string
	duration time.Duration
}

var (
	buildKind     = kind{"build", "bin/ddsctl image build NAMES"}
	dockerCompose = prerequisite{kind{"install", "bench/install.sh NAMES"}, "docker-compose", minutes(3)}
)

// rank is the order in which suites get the available time.
type rank int

const (
	fixedSet  rank = iota // the few labs that represent all labs
	ownFiles              // the suite's own files have changed
	firstUser             // it uses a changed role or image, which no chosen suite plays
	codeTest              // it tests changed code
	otherUser             // it uses a changed role or image, like a chosen suite
	importer              // its tested code imports changed code, but another suite is nearer to that
)

// trigger is a reason to run a suite.
type trigger struct {
	rank    rank
	subject string // what the matching files are to the suite, such as "the role web"
	matches func(file string) bool
	// weight is how often the suite names the subject. A lab that names a role often is likely to test it well.
	// For imported code, it is the negative distance.
	weight int
}

// within returns a function that reports whether a file is one of the paths, or below one of them.
func within(paths ...string) func(string) bool {
	return func(file string) bool {
		return slices.ContainsFunc(paths, func(p string) bool { return file == p || strings.HasPrefix(file, p+"/") })
	}
}

// codeWithin is like within, but it leaves out tests, their data and documents, unless a path names them itself.
func codeWithin(paths ...string) func(string) bool {
	return func(file string) bool {
		return slices.ContainsFunc(paths, func(p string) bool {
			rest, ok := strings.CutPrefix(file, p)
			return ok && (rest == "" || rest[0] == '/' && isCode(rest))
		})
	}
}

func isCode(file string) bool {
	isRecording := strings.HasSuffix(file, ".jsonl.zst") || strings.HasPrefix(file, curvesFolder+"/")
	if isRecording { // the short tests replay every recording
		return false
	}
	return !strings.HasSuffix(file, "_test.go") && path.Ext(file) != ".md" && !strings.Contains(file, "/testdata/")
}
