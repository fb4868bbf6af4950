package design

import (
	"fmt"
	"maps"
	"slices"

	"github.com/goccy/go-yaml"

	"github.com/ddsctl/ddsctl/labs/code/compose"
)

// Change replaces parts of a service.
type Change struct {
	// Environment has settings. An empty value removes one.
	Environment map[string]string `yaml:"environment"`
	Command     []string          `yaml:"command"`
}

// apply returns a changed copy of a service. It also reports whether the service had any part that was replaced.
func (c Change) apply(service map[string]any) (changed map[string]any, fits bool) {
	old, _ := service["environment"].(map[string]any)
	changed, settings := merged(service), merged(old)
	for name, value := range c.Environment {
		fits = fits || old[name] != nil
		settings[name] = value
		if value == "" {
			delete(settings, name)
		}
		changed["environment"] = settings
	}
	if c.Command != nil {
		fits = fits || service["command"] != nil
		changed["command"] = c.Command
	}
	return changed, fits
}

// spread replaces each wrong design that has EachService with one for each service of each reference that it fits.
func (b *Brief) spread(wrong, references []Example) (all []Example, err error) {
	for _, e := range wrong {
		if e.EachService == nil {
			all = append(all, e)
			continue
		}
		before := len(all)
		for _, reference := range references {
			changed, err := b.inEachService(e, reference)
			if err != nil {
				return nil, fmt.Errorf("%s: apply %q to %s: %w", examplesFile, e.About, reference.Folder, err)
			}
			all = append(all, changed...)
		}
		if len(all) == before {
			return nil, fmt.Errorf("%s: no service of a reference has a key of %q: correct each_service",
				examplesFile, e.About)
		}
	}
	return all, nil
}

func (b *Brief) inEachService(e, reference Example) (all []Example, err error) {
	files, err := b.filesOf(reference)
	if err != nil {
		return nil, err
	}
	var project map[string]any
	if err := yaml.Unmarshal([]byte(files[composeIn(files)]), &project); err != nil {
		return nil, err
	}
	services, _ := project["services"].(map[string]any)
	for _, name := range slices.Sorted(maps.Keys(services)) {
		service, _ := services[name].(map[string]any)
		changed, fits := e.EachService.apply(service)
		if !fits {
			continue
		}
		project["services"] = merged(services, map[string]any{name: changed})
		text, err := yaml.Marshal(project)
		if err != nil {
			return nil, err
		}
		one := e
		one.Folder, one.service, one.compose = reference.Folder, name, string(text)
		one.About = fmt.Sprintf("%s, in %s of %s", e.About, name, reference.Folder)
		all = append(all, one)
	}
	return all, nil
}

// composeIn returns the name of the Compose file among some files, or "".
func composeIn(files map[string]string) string {
	for _, name := range compose.Names() {
		if files[name] != "" {
			return name
		}
	}
	return ""
}
