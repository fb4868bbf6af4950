package replay

import (
	"encoding/json"
	"os"
	"path/filepath"

	"github.com/goccy/go-yaml"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// earlierFile has the released criteria of exercises. Its path is relative to the folder of a lab.
const earlierFile = "../../../scenarios/exercise/earlier.json"

// earlierFingerprints returns the fingerprints that the lab's lab.yaml has without some of its unplayed variants, and
// if one of its questions gets back the tolerance in earlierFile, its steps their released titles, or if its
// experiments have no `must`. A recording with such a fingerprint is still valid: none of these changes anything in the
// lab, and a replay uses today's. If a file cannot be read, there are none.
func (s Subject) earlierFingerprints(unplayedVariants []string) (fingerprints []string) {
	read := func(name string, decode func([]byte, any) error) (tree map[string]any) {
		if text, err := os.ReadFile(filepath.Join(s.Dir, filepath.FromSlash(name))); err == nil {
			_ = decode(text, &tree)
		}
		return tree
	}
	criteria, lab := read(earlierFile, json.Unmarshal), read("lab.yaml", yaml.Unmarshal)
	add := func() {
		for _, earlier := range withFewerVariants(lab, unplayedVariants) {
			if essence, err := s.essenceOfLab(earlier); err == nil {
				fingerprints = append(fingerprints, fingerprintOf(essence))
			}
		}
	}

	add()
	exercises, _ := lab["exercises"].([]any)
	for _, ex := range exercises {
		keys, _ := ex.(map[string]any)
		id, _ := keys["id"].(string)
		now, then := predictedNumber(ex), predictedNumber(criteria[s.Lab+"/"+id])
		if now == nil || then == nil {
			continue
		}
		today := now["tolerance"]
		now["tolerance"] = then["tolerance"]
		add()
		now["tolerance"] = today
	}

	steps, _ := lab["lesson"].([]any)
	for _, step := range steps {
		keys, _ := step.(map[string]any)
		if title, shows := keys["show"].(string); shows {
			keys["show"] = format.FormerTitle(s.Lab, title)
		}
	}
	add()

	experiments, _ := lab["experiments"].([]any)
	for _, e := range experiments {
		keys, _ := e.(map[string]any)
		delete(keys, "must")
	}
	add()
	return fingerprints
}

// predictedNumber returns the key predict.number of an exercise, or nil.
func predictedNumber(exercise any) map[string]any {
	keys, _ := exercise.(map[string]any)
	predict, _ := keys["predict"].(map[string]any)
	number, _ := predict["number"].(map[string]any)
	return number
}
