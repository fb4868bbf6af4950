package implement

import (
	"fmt"
	"os"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// dependencyAdvice returns what to do about a package that the program's output reports as missing, or "" if there is
// none. The tools' own advice, such as `go get`, would not help.
func (t *tester) dependencyAdvice() string {
	f := t.folder
	if f.Language.missingPackage == nil {
		return ""
	}
	found := f.Language.missingPackage.FindStringSubmatch(strings.Join(t.output.last(), "\n"))
	if found == nil {
		return ""
	}
	advice := fmt.Sprintf("The package %s is neither part of your program nor of the standard library", found[1])
	if unused := f.unusedDependencies(); len(unused) > 0 {
		advice += ", and ddsctl installs nothing from " + cell.Sanitize(strings.Join(unused, " or "))
	}
	return advice + fmt.Sprintf(". Do without it, or install it in a Dockerfile, which this command writes:\n"+
		"ddsctl implement %s %s --language docker", quote.Path(t.pattern.Name), quote.Path(f.Dir))
}

// unusedDependencies returns the lists of dependencies and the virtual environments in the folder.
func (f Folder) unusedDependencies() (names []string) {
	for _, name := range f.Language.manifests {
		if f.has(name) {
			names = append(names, name)
		}
	}
	entries, _ := os.ReadDir(f.absolute) // the build has read the folder
	for _, entry := range entries {
		if entry.IsDir() && f.isEnvironment(entry.Name()) {
			names = append(names, "the virtual environment "+entry.Name())
		}
	}
	return names
}
