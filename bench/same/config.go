package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/ddsctl/ddsctl/labs/code/compose"
)

// outcome is how ddsctl loads a project, compared with Docker Compose. It is a row of the table.
type outcome string

const (
	loadsSame   outcome = "loads the same"
	needsTrust  outcome = "loads the same, `lab up` needs --trust"
	refused     outcome = "refused by name and line"
	refusedOnly outcome = "refused without a line"
	different   outcome = "silently different"
	bothRefuse  outcome = "Docker Compose refuses too"
	crashed     outcome = "crash"
)

var outcomes = []outcome{loadsSame, needsTrust, refused, refusedOnly, different, bothRefuse, crashed}

// failures are the outcomes that are defects of ddsctl.
var failures = []outcome{refusedOnly, different, crashed}

// load is a Compose project to load: a folder, and the options that both programs get.
type load struct {
	folder string
	words  []string
}

func (l load) String() string { return strings.Join(append([]string{l.folder}, l.words...), " ") }

var composeFile = regexp.MustCompile(`^(docker-)?compose([.-].*)?\.ya?ml$`)

// loads returns the projects in a folder and below it: each folder with a Compose file, and each other Compose file next
// to it. A file called `arguments` contains the options for a folder that has a single project.
func loads(root string) (all []load, err error) {
	err = filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{".git", "node_modules"}, entry.Name()):
			return filepath.SkipDir
		case entry.IsDir():
			text, err := os.ReadFile(filepath.Join(name, "arguments"))
			if errors.Is(err, fs.ErrNotExist) {
				return nil
			}
			if err != nil {
				return err
			}
			all = append(all, load{name, strings.Fields(string(text))})
			return filepath.SkipDir
		case !composeFile.MatchString(entry.Name()) || strings.Contains(entry.Name(), ".override."):
			return nil
		}
		l := load{folder: filepath.Dir(name)}
		if !slices.Contains(compose.Names(), entry.Name()) {
			l.words = []string{"--file", entry.Name()}
		}
		if !slices.ContainsFunc(all, func(other load) bool { return other.String() == l.String() }) {
			all = append(all, l)
		}
		return nil
	})
	return all, err
}

var (
	atLine = regexp.MustCompile(`(?m)^(error: )?\S.*:\d+(:\d+)?: `)
	panics = regexp.MustCompile(`(?m)^(panic|fatal error): `)
)

// outcome loads a project with both programs. It starts nothing. The second result explains a refusal or a difference.
func (c comparison) outcome(ctx context.Context, l load) (outcome, string) {
	theirs, failed := output(ctx, l.folder, slices.Concat(c.compose, l.words, []string{"config"}))
	ours, err := output(ctx, l.folder, slices.Concat([]string{c.ddsctl, "lab", "export", ".", "--format", "compose"}, l.words))
	switch {
	case err != nil && panics.MatchString(err.Error()):
		return crashed, err.Error()
	case err != nil && (failed != nil || bytes.Contains(theirs, []byte("\nservices: {}\n"))): // without services, `docker compose up` fails
		return bothRefuse, ""
	case failed != nil:
		return different, "only Docker Compose refuses it: " + failed.Error()
	case err != nil && !atLine.MatchString(err.Error()):
		return refusedOnly, err.Error()
	case err != nil:
		return refused, err.Error()
	}
	if what := contrast(theirs, ours); what != "" {
		return different, what
	}
	// Without an engine, `lab up` only reads the project.
	_, err = output(ctx, l.folder, slices.Concat([]string{c.ddsctl, "--host", "unix:///nonexistent", "lab", "up", ".", "--dry-run"}, l.words))
	if err != nil && strings.Contains(err.Error(), "--trust") {
		return needsTrust, ""
	}
	return loadsSame, ""
}

// output runs a command in a folder and returns its output. If it fails, the error is its error output.
func output(ctx context.Context, folder string, words []string) ([]byte, error) {
	var out, said bytes.Buffer
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = folder, &out, &said
	if err := cmd.Run(); err != nil {
		return nil, fmt.Errorf("%s%w", said.Bytes(), err)
	}
	return out.Bytes(), nil
}

// contrast returns the first line in which two exported projects differ, or "" if they are the same.
func contrast(theirs, ours []byte) string {
	a, err := canonical(theirs)
	b, failed := canonical(ours)
	if err = errors.Join(err, failed); err != nil {
		return err.Error()
	}
	for i := range max(len(a), len(b)) {
		if i >= len(a) || i >= len(b) || a[i] != b[i] {
			return fmt.Sprintf("docker compose %q, ddsctl %q", strings.Join(a[min(i, len(a)):min(i+3, len(a))], "\n"), strings.Join(b[min(i, len(b)):min(i+3, len(b))], "\n"))
		}
	}
	return ""
}

// canonical returns the lines of an exported project without the intended differences: ddsctl publishes ports without an
// address on 127.0.0.1, includes the contents of configs, and leaves out the names of files with labels.
func canonical(text []byte) ([]string, error) {
	var project struct {
		Services map[string]map[string]any
		Configs  map[string]map[string]any
		Rest     map[string]any `yaml:",inline"`
	}
	if err := yaml.Unmarshal(text, &project); err != nil {
		return nil, err
	}
	for _, service := range project.Services {
		delete(service, "label_file") // its labels are among the others
		ports, _ := service["ports"].([]any)
		for _, port := range ports {
			if port, ok := port.(map[string]any); ok && port["host_ip"] == "127.0.0.1" {
				delete(port, "host_ip")
			}
		}
	}
	for _, config := range project.Configs {
		if file, ok := config["file"].(string); ok {
			content, err := os.ReadFile(file)
			if err != nil {
				return nil, err
			}
			delete(config, "file")
			config["content"] = strings.ReplaceAll(string(content), "$", "$$")
		}
	}
	out, err := yaml.Marshal(project)
	return strings.Split(string(out), "\n"), err
}
