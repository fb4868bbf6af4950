package labs

import (
	"fmt"
	"io/fs"
	"path"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/plan"
)

// BriefPrefix begins the slug of a lab for `ddsctl design`.
const BriefPrefix = "design-"

const (
	briefsFolder = "briefs"
	programsDir  = "/brief" // in the containers of a brief
)

// Briefs returns the slugs of the embedded briefs.
func Briefs() (slugs []string) {
	files, _ := fs.Glob(embedded, path.Join(briefsFolder, "*", FormatFile)) // the pattern is valid
	for _, file := range files {
		slugs = append(slugs, slugOf(path.Dir(file)))
	}
	return slugs
}

// IsBrief reports whether the lab is one for `ddsctl design`.
func (l *Lab) IsBrief() bool { return l.Format != nil && l.Format.Design != nil }

// Subfolder returns a folder of the lab. Unlike File, it does not withhold solutions. It refuses links, which could
// lead out of the lab.
func (l *Lab) Subfolder(name string) (fs.FS, error) {
	for dir := name; fs.ValidPath(dir) && dir != "."; dir = path.Dir(dir) {
		if info, err := fs.Lstat(l.files, dir); err != nil || !info.IsDir() {
			return nil, fmt.Errorf("%s has no folder %s", l.Slug, dir)
		}
	}
	return fs.Sub(l.files, name)
}

// addLibrary puts the Python modules that all briefs share beside a brief's programs, unless it has its own.
func (l *Lab) addLibrary() {
	modules, _ := fs.Glob(embedded, path.Join(briefsFolder, "library", "*.py")) // the pattern is valid
	isProgram := func(c types.ServiceConfigObjConfig) bool { return path.Dir(c.Target) == programsDir }
	for _, module := range modules {
		name := path.Base(module)
		for _, services := range []types.Services{l.Project.Services, l.Project.DisabledServices} {
			for key, s := range services {
				if !slices.ContainsFunc(s.Configs, isProgram) {
					continue
				}
				if _, has := l.Project.Configs[name]; !has {
					l.Project.Configs[name] = types.ConfigObjConfig{File: module}
					l.Contents[plan.ConfigKey(name)], _ = embedded.ReadFile(module) // it was just listed
				}
				config := types.ServiceConfigObjConfig{Source: name, Target: path.Join(programsDir, name)}
				s.Configs = append(slices.Clone(s.Configs), config)
				services[key] = s
			}
		}
	}
}
