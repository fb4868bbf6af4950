package patterns

import (
	"cmp"
	_ "embed"
	"maps"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
)

var (
	//go:embed evidence.yaml
	evidenceFile []byte
	//go:embed guides.yaml
	guidesFile []byte
)

// evidence is what an entry or a guide compares. evidence.yaml explains its fields.
type evidence struct {
	Name    string   `yaml:"name"`
	Tested  string   `yaml:"tested"`
	Also    []string `yaml:"also"`
	Claim   claim    `yaml:"claim"`
	Subject string   `yaml:"subject"`
	Without string   `yaml:"without"`
	With    string   `yaml:"with"`
	Price   string   `yaml:"price"`

	Condition string `yaml:"condition"`
	Axis      string `yaml:"axis"`
	Gain      gain   `yaml:"gain"`
}

// gain says which figure of an experiment shows what a pattern gains. The default is the first one.
type gain string

const (
	inSecondFigure gain = "second figure"
	// byDefinition means that the control merely lacks the feature, so that bars would show nothing.
	byDefinition gain = "by definition"
)

// evidenceByName contains evidence by the name of its pictures.
type evidenceByName map[string]*evidence

func readEvidence(file []byte) (declared evidenceByName, err error) {
	err = yaml.UnmarshalWithOptions(file, &declared, yaml.Strict())
	return declared, err
}

// names returns the names in the order of the page, or else of the alphabet.
func (all evidenceByName) names() []string {
	place := func(name string) int { return strings.Index(prose, `{{heading "`+name+`"}}`) }
	return slices.SortedFunc(maps.Keys(all), func(a, b string) int {
		return cmp.Or(cmp.Compare(place(a), place(b)), cmp.Compare(a, b))
	})
}

// labs returns the labs of a pattern, beginning with the one that measures it.
func (e *evidence) labs() []string { return append([]string{e.Claim.Lab}, e.Also...) }

func (e *evidence) heading() string {
	if e.Tested == "" {
		return e.Name
	}
	return e.Name + ": " + e.Tested
}

// anchorOf returns the anchor that GitHub and the site give to a heading.
func anchorOf(heading string) string {
	return strings.NewReplacer(" ", "-", "/", "", ":", "").Replace(strings.ToLower(heading))
}

// NamesByLab returns the headings under which the page lists each lab, and the names of their patterns.
func NamesByLab() (map[string][]string, error) {
	declared, err := readEvidence(evidenceFile)
	if err != nil {
		return nil, err
	}

	names := map[string][]string{}
	for _, name := range declared.names() {
		e := declared[name]
		for _, slug := range e.labs() {
			names[slug] = append(names[slug], e.Name, e.heading())
		}
	}
	return names, nil
}
