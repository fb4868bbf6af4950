package replay

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// prose lists the keys of a lab's own files that are only read by people. Rewording them needs no new recording. A key
// that is missing here errs on the safe side.
var prose = map[string][]string{
	"lab.yaml": {
		"title", "summary", "chapter", "edition", "pattern", "short_path", "urls", "try", "label", "about",
		"text", "hints", "choices", "view", "nodes", "misconceptions", "section", "terms", "code",
		"question", "quantity", "baseline", "given", "readings", "conclusion",
		"needs_terminal", "event",
		"figure", "why",
		"fixes", "experiment", "result", // their cards are drawn from the recordings
		"tools", "typed", // only a learner types at the prompt
		"answered_by",
		"moment", // it is found in the recording
		"pull",   // Load applies it to the recording
	},
	"answers.yaml":   {"answer", "explanation", "misconceptions", "wrong_numbers", "personal", "about", "fails"},
	"incidents.yaml": {"text", "cause", "teaches", "alert", "alike"},
	"compose.yaml":   nil,
}

// proseOfAnswers matches the wrong numbers and the ideas of solutions in an answers file with another name, of which
// everything else counts.
var proseOfAnswers = regexp.MustCompile(`(?m)^(  wrong_numbers|    about): .*\n`)

// data lists the keys below which any key can be a setting or a value of the lab, even if it is called text.
var data = []string{"services", "workloads", "steps", "needs", "files", "parameters"}

// Sources returns a fingerprint for each file of the lab that the subject's recording depends on.
func (s Subject) Sources(ctx context.Context) (map[string]string, error) {
	files, sources := os.DirFS(s.Dir), map[string]string{}
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && !s.dependsOn(name):
			return fs.SkipDir
		case entry.IsDir() || !s.dependsOn(name):
			return nil
		}
		content, err := s.essence(ctx, files, name)
		if err != nil {
			return fmt.Errorf("%s/%s: %w", s.Dir, name, err)
		}
		sources[name] = fingerprintOf(content)
		return nil
	})
	return sources, err
}

func fingerprintOf(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:8])
}

// dependsOn reports whether a file or folder of the lab can change the recording.
func (s Subject) dependsOn(name string) bool {
	switch name {
	case ".":
		return true
	case "implement":
		return false
	case "incidents.yaml":
		return s.Case != 0
	case "guide.md", "answers.yaml":
		return s.Case == 0 && !s.Experiment
	}
	// Editors and file managers leave such files behind.
	return !strings.HasPrefix(name, ".") && !strings.Contains(name, "/.") && !strings.Contains(name, "__pycache__") &&
		!strings.HasSuffix(name, "~")
}

// essence returns the part of a file that can change a recording.
func (s Subject) essence(ctx context.Context, files fs.FS, name string) ([]byte, error) {
	if name == "guide.md" {
		return s.guideCommands(ctx)
	}
	content, err := fs.ReadFile(files, name)
	keys, isYAML := prose[name]
	if err != nil || !isYAML {
		return proseOfAnswers.ReplaceAll(content, nil), err
	}
	var tree any
	if err := yaml.Unmarshal(content, &tree); err != nil {
		return nil, err
	}
	if lab, isMap := tree.(map[string]any); isMap && name == "lab.yaml" {
		return json.Marshal(s.essenceOfLab(lab))
	}
	return json.Marshal(without(tree, keys))
}

// essenceOfLab returns the part of a lab.yaml that can change the recording.
func (s Subject) essenceOfLab(lab map[string]any) any {
	lab = maps.Clone(lab)
	experiments, _ := lab["experiments"].([]any)
	delete(lab, "experiments")

	if s.Experiment {
		lab["experiments"] = experiments[:min(len(experiments), 1)]
		delete(lab, "exercises")
		delete(lab, "lesson")
	}
	return without(lab, prose["lab.yaml"])
}

// guideCommands returns the commands that the lesson takes from the guide.
func (s Subject) guideCommands(ctx context.Context) ([]byte, error) {
	lab, err := s.Open(ctx)
	if err != nil {
		return nil, err
	}
	var commands [][]string
	for _, step := range lesson.Of(lab.Guide(), lab.Format) {
		if len(step.Commands) > 0 {
			commands = append(commands, step.Commands)
		}
	}
	return json.Marshal(commands)
}

// Open returns s.Opened if it is set, and otherwise reads the lab's folder.
func (s Subject) Open(ctx context.Context) (*labs.Lab, error) {
	if s.Opened != nil {
		return s.Opened, nil
	}
	return labs.Open(ctx, s.Dir, labs.Options{})
}

// without returns a copy of a YAML tree without some keys.
func without(tree any, keys []string) any {
	switch tree := tree.(type) {
	case map[string]any:
		kept := map[string]any{}
		for key, value := range tree {
			if key == "views" {
				if commands := commandsOf(value); commands != nil {
					kept[key] = commands
				}
			} else if key == "services" {
				kept[key] = withoutMachines(value)
			} else if slices.Contains(data, key) {
				kept[key] = value
			} else if !slices.Contains(keys, key) {
				kept[key] = without(value, keys)
			}
		}
		return kept
	case []any:
		kept := make([]any, len(tree))
		for i, item := range tree {
			kept[i] = without(item, keys)
		}
		return kept
	}
	return tree
}

// commandsOf returns the commands of a list of views. The rest of a view is drawn from the recording.
func commandsOf(views any) (commands []any) {
	list, _ := views.([]any)
	for _, view := range list {
		if keys, _ := view.(map[string]any); keys["command"] != nil {
			commands = append(commands, keys["command"])
		}
	}
	return commands
}

// withoutMachines removes the key machine from the services of lab.yaml. Load applies it to the recording.
func withoutMachines(tree any) any {
	services, _ := tree.(map[string]any)
	for _, service := range services {
		if properties, ok := service.(map[string]any); ok {
			delete(properties, "machine")
		}
	}
	return tree
}

// Changed returns the files that were changed, added or removed since a recording was made.
func (s Subject) Changed(ctx context.Context, r recording.Recording) ([]string, error) {
	now, err := s.Sources(ctx)
	if err != nil {
		return nil, err
	}
	var then map[string]string
	if len(r.Notes) > 0 {
		then = r.Notes[0].Sources
	}
	names := slices.Concat(slices.Collect(maps.Keys(now)), slices.Collect(maps.Keys(then)))
	slices.Sort(names)

	unplayed, err := s.unplayed(ctx)
	if err != nil {
		return nil, err
	}

	return slices.DeleteFunc(slices.Compact(names), func(name string) bool {
		if now[name] == then[name] || slices.Contains(unplayed.files, name) {
			return true
		}
		return name == "lab.yaml" && slices.Contains(s.earlierFingerprints(unplayed.variants), then[name])
	}), nil
}
