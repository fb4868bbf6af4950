package reconfigure

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/mountpath"
)

// Files implements trylist.Controls. It returns the files that run, so those of the variant if there is one.
func (l Lab) Files(service string) []string {
	project := l.Definition.Project
	services := project.ServiceNames()
	if service != "" {
		services = slices.DeleteFunc(services, func(name string) bool { return name != service })
	}
	if len(services) == 0 {
		return nil
	}

	var files []string
	for _, name := range services {
		for _, config := range project.Services[name].Configs {
			file, inFolder := relative(project.Configs[config.Source].File, project.WorkingDir)
			file = cmp.Or(l.variant().Files[file], file)
			if inFolder && !slices.Contains(files, file) {
				files = append(files, file)
			}
		}
	}

	composeFiles := l.composeFiles(service)
	for _, file := range l.mountedFiles(services...) {
		if !slices.Contains(files, file) && !slices.Contains(composeFiles, file) {
			files = append(files, file)
		}
	}
	return append(files, composeFiles...)
}

// mountedFiles returns the bind-mounted configuration files of some services that are in the lab's folder.
func (l Lab) mountedFiles(services ...string) (files []string) {
	project := l.Definition.Project
	for _, service := range services {
		for _, path := range mountpath.ConfigFiles(project.Services[service], project.WorkingDir) {
			if file, inFolder := relative(withoutLinks(path), withoutLinks(project.WorkingDir)); inFolder {
				files = append(files, file)
			}
		}
	}
	return files
}

// withoutLinks returns a path with its symbolic links resolved, as far as that is possible.
func withoutLinks(path string) string {
	resolved, _ := filepath.EvalSymlinks(path)
	return cmp.Or(resolved, path)
}

func (l Lab) variant() format.Variant {
	if l.Definition.Format == nil {
		return format.Variant{}
	}
	return l.Definition.Format.Variants[l.Definition.Variant]
}

// declaredName returns the file that a file of the variant replaces. Any other file stands for itself.
func (l Lab) declaredName(file string) string {
	for declared, replacement := range l.variant().Files {
		if replacement == file {
			return declared
		}
	}
	return file
}

// relative returns the name of a file in a folder, and false if it is elsewhere.
func relative(file, folder string) (string, bool) {
	if name, err := filepath.Rel(folder, file); err == nil {
		file = name
	}
	return filepath.ToSlash(file), filepath.IsLocal(file)
}

// composeFiles returns the Compose files that have a service, or all for "". They are in reverse order, because the
// settings of a later one win. If none has the service, it returns the first one.
func (l Lab) composeFiles(service string) []string {
	var all, having []string
	for _, file := range slices.Backward(l.Definition.Project.ComposeFiles) {
		name, inFolder := relative(file, l.Definition.Project.WorkingDir)
		name = cmp.Or(l.variant().Files[name], name)
		text, err := l.Definition.File(name)
		if !inFolder || err != nil {
			continue
		}

		all = append(all, name)
		if service == "" || lineOf(service, text) > 0 {
			having = append(having, name)
		}
	}

	if having == nil {
		return all[max(len(all)-1, 0):]
	}
	return having
}

// overriding returns the Compose file whose settings win over those of a file, or "" if there is none.
func (l Lab) overriding(file string) string {
	if all := l.composeFiles(""); slices.Index(all, file) > 0 {
		return all[0]
	}
	return ""
}

// lineOf returns the number of the line at which a Compose file declares a service, or 0.
func lineOf(service string, compose []byte) int {
	first := regexp.MustCompile(`(?m)^services:.*\n(?:\s*#.*\n|\s*\n)*( +)`).FindSubmatchIndex(compose)
	if first == nil {
		return 0
	}

	text, start := string(compose), first[2]-1
	at := strings.Index(text[start:], text[start:first[3]]+service+":") // with the newline and the indentation
	if at < 0 {
		return 0
	}
	return strings.Count(text[:start+at+1], "\n") + 1
}
