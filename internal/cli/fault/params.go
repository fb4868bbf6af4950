package fault

import (
	"maps"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/ddsctl/ddsctl/runtime/fault"
)

// paramFlags are the flags for the parameters of one kind of fault.
type paramFlags struct {
	help     fault.Help
	single   map[string]*string
	repeated map[string]*[]string
}

func addParamFlags(flags *pflag.FlagSet, help fault.Help) paramFlags {
	f := paramFlags{help: help, single: map[string]*string{}, repeated: map[string]*[]string{}}
	for _, p := range help.Params {
		usage := p.Usage
		if p.Required {
			usage += " (required)"
		}
		switch {
		case p.List:
			f.repeated[p.Name] = flags.StringArray(p.Name, nil, usage+" (may be repeated)")
		case p.FaultEach:
			f.repeated[p.Name] = flags.StringArray(p.Name, nil, usage+" (may be repeated, for one fault each)")
		default:
			f.single[p.Name] = flags.String(p.Name, p.Default, usage)
		}
	}
	return f
}

// values returns the value of a parameter for each of its faults. It is empty if the parameter has its default.
func (f paramFlags) values(p fault.Param) (values []string) {
	var given []string
	if one := f.single[p.Name]; one != nil {
		given = []string{*one}
	} else {
		given = *f.repeated[p.Name]
	}
	for _, v := range given {
		if v != "" && v != p.Default && !slices.Contains(values, v) {
			values = append(values, v)
		}
	}
	if p.List && len(values) > 1 {
		return []string{strings.Join(values, ",")}
	}
	return values
}

// specs returns a valid copy of a spec for each combination of the parameters' values.
func (f paramFlags) specs(common fault.Spec) ([]fault.Spec, error) {
	common.Params = fault.Params{}
	specs := []fault.Spec{common}
	for _, p := range f.help.Params {
		var combined []fault.Spec
		for _, value := range f.values(p) {
			for _, spec := range specs {
				spec.Params = maps.Clone(spec.Params)
				spec.Params[p.Name] = value
				combined = append(combined, spec)
			}
		}
		if combined != nil {
			specs = combined
		}
	}
	for _, spec := range specs {
		if err := spec.Validate(); err != nil {
			return nil, err
		}
	}
	return specs, nil
}
