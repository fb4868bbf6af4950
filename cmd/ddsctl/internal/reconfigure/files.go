package reconfigure

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/base/files/mounted"
	"github.com/ddsctl/ddsctl/labs/format"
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

	composeFile := l.composeFile(service)
	for _, file := range l.mountedFiles(services...) {
		if !slices.Contains(files, file) && file != composeFile {
			files = append(files, file)
		}
	}
	if composeFile != "" {
		files = append(files, composeFile)
	}
	return files
}

// mountedFiles returns the bind-mounted configuration files of some services that are in the lab's folder.
func (l Lab) mountedFiles(services ...string) (files []string) {
	project := l.Definition.Project
	for _, service := range services {
		for _, path := range mounted.ConfigFiles(project.Services[service], project.WorkingDir) {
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

// composeFile returns the last Compose file that has a service, because its settings win, or else the first one.
func (l Lab) composeFile(service string) (found string) {
	for _, file := range l.Definition.Project.ComposeFiles {
		name, inFolder := relative(file, l.Definition.Project.WorkingDir)
		text, err := l.Definition.File(name)
		if inFolder && err == nil && (found == "" || lineOf(service, text) > 0) {
			found = name
		}
	}
	return found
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
