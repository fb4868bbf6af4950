package format

import "github.com/ddsctl/ddsctl/labs/code/strict"

// Decode reads a lab.yaml. name is the prefix of error messages. The error lists all problems: diag.Problems.
// It does not read the file that Answers names: labs.Open does.
func Decode(name string, data []byte) (*Lab, error) {
	if err := tooNew(name, data); err != nil {
		return nil, err
	}
	lab := &Lab{}
	places, err := strict.Decode(name, data, lab, "a lab")
	if err != nil {
		return nil, err
	}
	lab.places = places
	for name, v := range lab.Variants {
		v.name = name
		lab.Variants[name] = v
	}
	if err := lab.openHints(); err != nil {
		return nil, err
	}
	if err := lab.validate(); err != nil {
		return nil, err
	}
	return lab, nil
}
