package labcopy

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/offtask"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/crashlog"
	"github.com/ddsctl/ddsctl/runtime/mountpath"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// This file finds a mistake in an edited file, and words it with the path that the learner knows.

// File is an edited file, as one service sees it.
type File struct {
	Service string
	Inside  string // the path in the service's containers
	Own     string // the path that the learner edits
}

// IsPython reports whether the file is a Python program.
func (f File) IsPython() bool { return filepath.Ext(f.Own) == ".py" }

// Files returns those of some files that the services of a lab mount, or have as configs. dir is the learner's copy.
func Files(lab *labs.Lab, dir string, names []string) (files []File) {
	project := lab.Project
	for _, service := range slices.Sorted(maps.Keys(project.Services)) {
		for _, name := range names {
			for _, inside := range mountpath.Paths(project.Services[service], filepath.Join(lab.Source, name)) {
				files = append(files, File{service, inside, filepath.Join(dir, name)})
			}
		}
		for _, config := range project.Services[service].Configs {
			source := "/" + filepath.ToSlash(project.Configs[config.Source].File)
			for _, name := range names {
				if strings.HasSuffix(source, "/"+name) {
					inside := cmp.Or(config.Target, "/"+config.Source)
					files = append(files, File{service, inside, filepath.Join(dir, name)})
				}
			}
		}
	}
	return files
}

// ExplainMistake words the exit of a service as a mistake in the learner's file, if its log names that file. It returns
// other errors as they are. Services may have different files at the same path. edited are the words in the changed
// lines.
func ExplainMistake(err error, files []File, edited ...string) error {
	exited, ok := errors.AsType[*ready.ExitError](err)
	if !ok {
		return err
	}
	original := strings.Join(exited.Log, "\n")
	crash := crashlog.LastException(original)
	if place, _ := OwnFrame(crash.Stack, exited.Service, files); place != "" {
		return errors.New(place + ": " + crash.Text)
	}

	log := original
	for _, f := range files {
		if f.Service != exited.Service {
			continue
		}
		located := regexp.MustCompile(regexp.QuoteMeta(f.Inside) + `(:\d+: .+)`)
		if found := located.FindStringSubmatch(log); found != nil {
			return errors.New(f.Own + found[1])
		}
		log = strings.ReplaceAll(fromCause(log, f.Inside, edited), f.Inside, f.Own)
	}
	if log == original {
		return err
	}
	return fmt.Errorf("%s does not start with your change:\n%s", exited.Service, log)
}

// OwnFrame returns the innermost frame in one of the learner's files, also as FILE:LINE. That is "" if there is none.
func OwnFrame(stack []crashlog.Frame, service string, files []File) (string, crashlog.Frame) {
	for _, frame := range slices.Backward(stack) {
		for _, f := range files {
			isRelative := strings.HasSuffix(f.Inside, "/"+strings.TrimPrefix(frame.File, "./"))
			if f.Service == service && (f.Inside == frame.File || isRelative) {
				return fmt.Sprintf("%s:%d", f.Own, frame.Line), frame
			}
		}
	}
	return "", crashlog.Frame{}
}

// fromCause leaves out the greeting of a program: the lines before the first one that quotes an edited word. That line
// must come before the name of the file, because later ones may only repeat its text.
func fromCause(log, file string, edited []string) string {
	head, _, _ := strings.Cut(log, file)
	if head == log {
		return log
	}
	for _, at := range quotedWord.FindAllStringSubmatchIndex(head, -1) {
		if slices.Contains(edited, head[at[2]:at[3]]) {
			return log[strings.LastIndexByte(head[:at[0]], '\n')+1:]
		}
	}
	return log
}

var (
	settingWord = lazyre.New(`\w[\w.-]*`)
	quotedWord  = lazyre.New(`["'](` + settingWord.String() + `)["']`)
)

// EditedWords returns the words in the lines that the learner has changed in some files of the copy in dir.
func EditedWords(ctx context.Context, lab *labs.Lab, dir string, names []string) (words []string) {
	original, err := labs.Open(ctx, lab.Original(), labs.Options{Inspect: true})
	if err != nil {
		return nil
	}
	for _, name := range names {
		given, _ := original.File(name) // a missing file is empty
		own, _ := userfile.ReadRegular(filepath.Join(dir, name), userfile.Compose)
		for _, line := range offtask.ChangedLines(string(given), string(own)) {
			words = append(words, settingWord.FindAllString(line, -1)...)
		}
	}
	return words
}

// sourceName is what the parsers call the program that they read.
const sourceName = "[stdin]"

// parsers are commands that read a program without running it, by the extension of its file. The program's text
// follows. bash accepts all that sh does, so it never rejects a script that the other one runs.
var parsers = map[string][]string{
	".py": {"python3", "-c", `import os, sys
try:
    compile(os.fsencode(sys.argv[1]), "[stdin]", "exec")
except SyntaxError as e:
    sys.exit(f"[stdin]:{e.lineno}: {type(e).__name__}: {e.msg}\n    {(e.text or '').strip()}")`},
	".sh": {"sh", "-c", `exec "$(command -v bash || echo sh)" -n -c -- "$0" '[stdin]'`},
	".js": {"sh", "-c", `printf %s "$0" | node --check`},
}

// Program is the text of an edited file whose syntax can be checked.
type Program struct {
	File
	text string
}

// Programs reads the files that are programs. Applying the copy reports one that cannot be read.
func Programs(files []File) (programs []Program) {
	for _, f := range files {
		if parsers[filepath.Ext(f.Own)] == nil {
			continue
		}
		if text, err := userfile.ReadRegular(f.Own, userfile.Compose); err == nil {
			programs = append(programs, Program{f, string(text)})
		}
	}
	return programs
}

// ParseProgram returns the first syntax error in some programs, or else those that no node could parse. A service that
// runs a program once for each request stays up with such an error, and the checks would only report its consequences.
// A node is given the text, so it need not run that version of the file.
func ParseProgram(ctx context.Context, lab check.Nodes, programs []Program) (unparsed []Program, err error) {
	parsed := map[string]bool{}
	for _, p := range programs {
		if parsed[p.Own] {
			continue
		}
		var printed strings.Builder
		code, err := lab.Run(ctx, p.Service, append(slices.Clone(parsers[filepath.Ext(p.Own)]), p.text), "", &printed)
		parsed[p.Own] = err == nil && code == 0
		// A node that is down, or has no such parser, says nothing about the file.
		if err == nil && code != 0 && strings.Contains(printed.String(), sourceName) {
			message, _, _ := strings.Cut(printed.String(), "\n    at ") // Node adds its own stack
			ownName := strings.NewReplacer(sourceName+": -c", p.Own, sourceName, p.Own)
			return nil, errors.New(strings.TrimSpace(ownName.Replace(message)))
		}
	}
	return slices.DeleteFunc(slices.Clone(programs), func(p Program) bool { return parsed[p.Own] }), nil
}
