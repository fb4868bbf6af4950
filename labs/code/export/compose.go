package export

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/labs/code/export/internal/yamltext"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/kube"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// compose returns the project as a single, self-contained file, as far as Compose allows that. Variables, extends and
// overrides are resolved, and configs that are files are included. Paths are relative to the lab's folder.
func compose(lab *labs.Lab) (Result, error) {
	project := *lab.Project.WithoutUnnecessaryResources()
	project.Configs, project.Secrets = maps.Clone(project.Configs), maps.Clone(project.Secrets)
	var notes []string
	for _, name := range slices.Sorted(maps.Keys(project.Configs)) {
		config := project.Configs[name]
		content, ok := lab.Contents[plan.ConfigKey(name)]
		if config.Environment != "" {
			content, ok = []byte(project.Environment[config.Environment]), true
		}
		switch {
		case !ok:
		case len(content) == 0 && config.File != "":
			notes = append(notes, fmt.Sprintf("the config %s is empty, so it remains the file %s", name, relative(lab, config.File)))
		case len(content) == 0:
		case utf8.Valid(content):
			config.Content, config.File, config.Environment = string(content), "", ""
			project.Configs[name] = config
		default:
			notes = append(notes, fmt.Sprintf("the config %s is not text, so it remains the file %s", name, relative(lab, config.File)))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(project.Secrets)) {
		if file := project.Secrets[name].File; file != "" {
			notes = append(notes, fmt.Sprintf("the secret %s remains the file %s", name, relative(lab, file)))
		}
	}
	own := ownImages{lost: kube.Losses{}}
	project.Services = maps.Clone(project.Services)
	for name, s := range project.Services {
		// compose-go writes the lab's labels and order itself. Leave out what only Docker Compose's own loader sets.
		s.CustomLabels = nil
		project.Services[name] = own.protect(s)
	}
	// All variables are resolved, so a remaining dollar sign is literal. Compose does not look for variables in keys.
	text, err := yamltext.Marshal(&project, strings.NewReplacer("$", "$$").Replace)
	if err != nil {
		return Result{}, fmt.Errorf("export %s: %w", lab.Slug, err)
	}
	var head strings.Builder
	head.WriteString(yamltext.Comment(lab.Title + ", exported with `ddsctl lab export --format compose`."))
	for _, note := range notes {
		head.WriteString(yamltext.Comment("- " + note))
	}
	steps, lost := own.steps(), own.lost.Lines()
	head.WriteString(yamltext.List("To use it:", steps) + yamltext.List("Restrictions that do not hold:", lost))
	return Result{Text: append([]byte(head.String()), text...), Lost: lost, Steps: steps}, nil
}

// relative returns a path relative to the lab's folder.
func relative(lab *labs.Lab, path string) string {
	if shown, err := filepath.Rel(lab.Project.WorkingDir, path); err == nil {
		return filepath.ToSlash(shown)
	}
	return path
}
