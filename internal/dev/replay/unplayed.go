package replay

import (
	"context"
	"encoding/json"
	"io/fs"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// unplayed are the variants of a lab that a recording does not start, and the files that belong only to them.
type unplayed struct {
	variants []string
	files    []string
}

// unplayed returns what the subject's recording does not depend on.
func (s Subject) unplayed(ctx context.Context) (u unplayed, err error) {
	lab, err := s.Open(ctx)
	if err != nil {
		return u, err
	}
	texts, err := s.texts(ctx)
	if err != nil {
		return u, err
	}

	everything := strings.Join(slices.Collect(maps.Values(texts)), "\n")
	played := map[string]format.Variant{}
	var candidates []string
	for name, v := range lab.Format.Variants {
		if regexp.MustCompile(`variant\W+` + regexp.QuoteMeta(name) + `[^\w-]`).MatchString(everything + "\n") {
			played[name] = v
			continue
		}

		u.variants = append(u.variants, name)
		candidates = slices.Concat(candidates, []string{v.Compose}, slices.Collect(maps.Values(v.Files)))
		for file := range texts {
			if strings.Contains(texts[v.Compose], file) {
				candidates = append(candidates, file)
			}
		}
	}

	declared, err := json.Marshal(played)
	texts["variants"] = string(declared)
	u.files = onlyNamedByEachOther(candidates, texts)
	slices.Sort(u.variants)
	return u, err
}

// onlyNamedByEachOther returns the files that no other text names, directly or through one of them.
func onlyNamedByEachOther(files []string, texts map[string]string) []string {
	for {
		rest := slices.DeleteFunc(slices.Clone(files), func(file string) bool {
			names := regexp.MustCompile(`(^|[^\w-])` + regexp.QuoteMeta(file))
			for name, text := range texts {
				if !slices.Contains(files, name) && names.MatchString(text) {
					return true
				}
			}
			return file == "" || file == "lab.yaml" || file == "compose.yaml"
		})
		if len(rest) == len(files) {
			return rest
		}
		files = rest
	}
}

// texts returns the parts of a lab's files that can start a variant or name a file in the recording.
func (s Subject) texts(ctx context.Context) (map[string]string, error) {
	files, texts := os.DirFS(s.Dir), map[string]string{}
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || labs.IsManifest(name) || (!s.playsLesson() && !s.dependsOn(name)) {
			return err
		}

		var content []byte
		switch name {
		case "guide.md":
			content, err = s.guideCommands(ctx)
		case "lab.yaml":
			content, err = s.labWithoutVariants(files)
		default:
			content, err = fs.ReadFile(files, name)
		}
		texts[name] = string(content)
		return err
	})
	if err != nil || s.Scenario == "" {
		return texts, err
	}

	played, err := s.playedScenario()
	texts[scenarioSource] = string(played)
	return texts, err
}

func (s Subject) labWithoutVariants(files fs.FS) ([]byte, error) {
	content, err := fs.ReadFile(files, "lab.yaml")
	if err != nil {
		return nil, err
	}
	var lab map[string]any
	if err := yaml.Unmarshal(content, &lab); err != nil {
		return nil, err
	}

	delete(lab, "variants")
	return s.essenceOfLab(lab)
}

// withFewerVariants returns a lab.yaml as it would be without each combination of some variants, and as it is.
func withFewerVariants(lab map[string]any, names []string) []map[string]any {
	all := []map[string]any{lab}
	for _, name := range names {
		for _, longer := range slices.Clone(all) {
			shorter := maps.Clone(longer)
			variants, _ := longer["variants"].(map[string]any)
			variants = maps.Clone(variants)
			delete(variants, name)

			shorter["variants"] = variants
			if len(variants) == 0 {
				delete(shorter, "variants")
			}
			all = append(all, shorter)
		}
	}
	return all
}
