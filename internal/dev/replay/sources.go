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
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// proseOfAnswers matches the wrong numbers and the ideas of solutions in an answers file with another name, of which
// everything else counts.
var proseOfAnswers = regexp.MustCompile(`(?m)^(  wrong_numbers|    about): .*\n`)

// Sources returns a fingerprint for each file of the lab that the subject's recording depends on. An experiment also
// has that of unpricedLab.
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
		if name == "lab.yaml" && s.Experiment != "" {
			content, err = withoutPrices(content)
			sources[unpricedLab] = fingerprintOf(content)
		}
		return err
	})
	if err != nil || s.Scenario == "" {
		return sources, err
	}

	played, err := s.playedScenario()
	sources[scenarioSource] = fingerprintOf(played)
	return sources, err
}

func fingerprintOf(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:8])
}

// dependsOn reports whether a file or folder of the lab can change the recording.
func (s Subject) dependsOn(name string) bool {
	if labs.IsManifest(name) {
		return false
	}

	switch name {
	case ".":
		return true
	case "implement":
		return false
	case "incidents.yaml":
		return s.Case != 0
	case "guide.md", "answers.yaml":
		return s.IsLesson()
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
	if err != nil || !slices.Contains([]string{"lab.yaml", "answers.yaml", "incidents.yaml", "compose.yaml"}, name) {
		return proseOfAnswers.ReplaceAll(content, nil), err
	}
	var tree map[string]any
	if err := yaml.Unmarshal(content, &tree); err != nil {
		return nil, err
	}

	switch name {
	case "lab.yaml":
		return s.essenceOfLab(tree)
	case "incidents.yaml":
		format.RemoveWording(tree, reflect.TypeFor[cases.File]())
	case "answers.yaml":
		for _, entry := range tree { // only solutions are played
			keys, _ := entry.(map[string]any)
			maps.DeleteFunc(keys, func(key string, _ any) bool { return key != "solution" && key != "wrong" })
			format.RemoveWording(keys["solution"], reflect.TypeFor[labs.ModelSolution]())
			format.RemoveWording(keys["wrong"], reflect.TypeFor[[]labs.WrongSolution]())
		}
	}
	return json.Marshal(tree)
}

// essenceOfLab returns the part of a lab.yaml that can change the recording. It removes the wording from the tree.
func (s Subject) essenceOfLab(lab map[string]any) ([]byte, error) {
	if steps, ok := lab["lesson"].([]any); ok {
		lab["lesson"] = slices.DeleteFunc(slices.Clone(steps), showsCurve)
	}
	format.RemoveWording(lab, reflect.TypeFor[format.Lab]())
	lab = withCommandsOfViews(lab)
	if variants, ok := lab["variants"].(map[string]any); ok {
		variants = maps.Clone(variants)
		for name, variant := range variants {
			keys, _ := variant.(map[string]any)
			variants[name] = withCommandsOfViews(keys)
		}
		lab["variants"] = variants
	}

	experiments, _ := lab["experiments"].([]any)
	delete(lab, "experiments")
	if !s.playsLesson() {
		lab["experiments"] = slices.DeleteFunc(experiments, func(e any) bool {
			keys, _ := e.(map[string]any)
			return keys["name"] != s.Experiment
		})
		delete(lab, "exercises")
		delete(lab, "lesson")
	}
	return json.Marshal(lab)
}

// showsCurve reports whether a step of a lesson has a curve. It runs nothing, so no recording has it.
func showsCurve(step any) bool {
	keys, _ := step.(map[string]any)
	return keys["scenario"] != nil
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
	return labs.Open(ctx, s.Dir, labs.Options{Lenient: true}) // the linter checks the schema
}

// withCommandsOfViews returns a copy of a lab or a variant in which only the commands of its views are left. The rest
// of a view is drawn from the recording.
func withCommandsOfViews(lab map[string]any) map[string]any {
	views, _ := lab["views"].([]any)
	lab = maps.Clone(lab)
	delete(lab, "views")

	var commands []any
	for _, view := range views {
		if keys, _ := view.(map[string]any); keys["command"] != nil {
			commands = append(commands, keys["command"])
			lab["views"] = commands
		}
	}
	return lab
}

// Changed returns the files that were changed, added or removed since a recording was made.
func (s Subject) Changed(ctx context.Context, r recording.Recording) ([]string, error) {
	return s.changedSince(ctx, sourcesOf(r))
}

func sourcesOf(r recording.Recording) map[string]string {
	if len(r.Notes) == 0 {
		return nil
	}
	return r.Notes[0].Sources
}

func (s Subject) changedSince(ctx context.Context, then map[string]string) ([]string, error) {
	now, err := s.Sources(ctx)
	if err != nil {
		return nil, err
	}
	names := slices.Concat(slices.Collect(maps.Keys(now)), slices.Collect(maps.Keys(then)))
	slices.Sort(names)

	unplayed, err := s.unplayed(ctx)
	if err != nil {
		return nil, err
	}

	return slices.DeleteFunc(slices.Compact(names), func(name string) bool {
		if now[name] == then[name] || name == unpricedLab || slices.Contains(unplayed.files, name) {
			return true
		}

		wasRecorded := func(fingerprint string) bool {
			return fingerprint == then[name] || fingerprint == then[unpricedLab]
		}
		return name == "lab.yaml" && slices.ContainsFunc(s.earlierFingerprints(unplayed.variants), wasRecorded)
	}), nil
}
