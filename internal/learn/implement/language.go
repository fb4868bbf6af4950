package implement

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Language determines how a program is built and run.
type Language struct {
	Name string // as in --language

	main      string   // the file that every program has
	sources   []string // patterns of the names of its files; nil for all
	generated []string // folders that its tools fill
	// image has the commands build-program and run-program. It is "" if the learner's Dockerfile builds the image.
	image string
	// startTimeout is how long a program may need until it listens.
	startTimeout time.Duration

	manifests []string // files that list dependencies
	// missingPackage matches the error about a package that is not installed. Its group is the package's name.
	missingPackage *lazyre.Regexp
}

// On a busy machine, a virtual machine can need many times as long to start as on an idle one.
const (
	quickStart = 10 * time.Second
	slowStart  = time.Minute
)

// The languages.
var (
	Python = Language{
		Name: "python", main: "main.py", sources: []string{"*.py"}, generated: []string{"venv"},
		image: images.Prefix + "python", startTimeout: quickStart,
		manifests:      []string{"requirements.txt", "pyproject.toml", "Pipfile"},
		missingPackage: lazyre.New(`ModuleNotFoundError: No module named '([^']+)'`),
	}
	Go = Language{
		Name: "go", main: "main.go", sources: []string{"*.go", "go.mod"}, generated: []string{"vendor"},
		image: images.Prefix + "go", startTimeout: quickStart,
		manifests:      []string{"go.sum", "vendor"},
		missingPackage: lazyre.New(`module (?:providing|provides) package ([^\s;:]+)`),
	}
	Java = Language{
		Name: "java", main: "Main.java", sources: []string{"*.java"},
		image: images.Prefix + "java", startTimeout: slowStart,
		manifests:      []string{"pom.xml", "build.gradle", "build.gradle.kts", "lib"},
		missingPackage: lazyre.New(`error: package (\w+\.\S+) does not exist`),
	}
	JavaScript = Language{
		Name: "javascript", main: "main.js", sources: []string{"*.js", "*.mjs", "*.cjs", "package.json"},
		image: images.Prefix + "javascript", startTimeout: slowStart,
		manifests:      []string{"package.json", "node_modules"},
		missingPackage: lazyre.New(`Cannot find (?:module|package) '([^'./][^']*)'`),
	}
	Docker = Language{
		Name: "docker", main: "Dockerfile", generated: []string{"venv", "target"}, startTimeout: slowStart,
	}
)

// languages are in the order in which a folder is searched for their main files.
var languages = []Language{Docker, Python, Go, Java, JavaScript}

// LanguageNames returns the values of --language.
func LanguageNames() []string {
	return []string{Python.Name, Go.Name, Java.Name, JavaScript.Name, Docker.Name}
}

// Images returns the images in which programs are built and run: those of Python and Go, and of some more languages.
func Images(more ...Language) (refs []string) {
	for _, l := range append([]Language{Python, Go}, more...) {
		if l.image != "" {
			refs = append(refs, l.image)
		}
	}
	return refs
}

// LanguageNamed returns the language with a name, or the zero Language for "".
func LanguageNamed(name string) (Language, error) {
	if i := slices.IndexFunc(languages, func(l Language) bool { return l.Name == name }); i >= 0 {
		return languages[i], nil
	}
	if name == "" {
		return Language{}, nil
	}
	return Language{}, exit.Usagef(
		"unknown language %q: use python, go, java or javascript, or docker to write a Dockerfile for any other", name)
}
