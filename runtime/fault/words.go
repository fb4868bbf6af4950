package fault

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// Parse parses the arguments of `ddsctl fault inject`: KIND TARGET... [--for 10s] [--link a->b] [--random] [--share 50%] [--seed N]
// and the kind's own parameters, as --NAME VALUE or --NAME=VALUE. Scenarios and exercises use the same words.
func Parse(words []string) (Spec, error) {
	if len(words) == 0 {
		return Spec{}, hint.Wrap(fmt.Errorf("the kind of the fault is missing"), "for example: kill redis-2, or delay 'a->b' --delay 100ms")
	}
	spec := Spec{Kind: words[0]}
	for i := 1; i < len(words); i++ {
		word, isFlag := strings.CutPrefix(words[i], "--")
		if !isFlag {
			spec.Targets = append(spec.Targets, words[i])
			continue
		}
		name, value, given := strings.Cut(word, "=")
		if name == "random" && !given {
			spec.Random = true
			continue
		}
		if !given {
			i++
			if i == len(words) {
				return Spec{}, fmt.Errorf("%s: --%s needs a value", spec.Kind, name)
			}
			value = words[i]
		}
		if err := spec.set(name, value); err != nil {
			return Spec{}, err
		}
	}
	return spec, spec.Validate()
}

func (s *Spec) set(name, value string) (err error) {
	switch name {
	case "for":
		if s.For, err = time.ParseDuration(value); err != nil || s.For <= 0 {
			return fmt.Errorf("%s: --for %q is not a duration such as 10s", s.Kind, value)
		}
	case "link":
		s.Targets = append(s.Targets, value)
	case "random":
		if s.Random, err = strconv.ParseBool(value); err != nil {
			return fmt.Errorf("%s: --random %q must be true or false", s.Kind, value)
		}
	case "share":
		return s.SetShare(value)
	case "seed":
		if s.Seed, err = strconv.ParseUint(value, 10, 64); err != nil {
			return fmt.Errorf("%s: --seed %q is not a whole number", s.Kind, value)
		}
	default:
		if s.Params == nil {
			s.Params = Params{}
		}
		s.Params[name] = value
	}
	return nil
}

// SetShare makes the fault random, for a percentage of its targets such as 50%.
func (s *Spec) SetShare(text string) error {
	share, err := Params{"share": text}.probability("share", 0)
	if err != nil || share == 0 {
		return fmt.Errorf("%s: --share %q must be a percentage above 0 and at most 100%%, such as 50%%", s.Kind, text)
	}
	s.Random, s.Share = true, share
	return nil
}
