package trylist

import "github.com/ddsctl/ddsctl/labs/code/format"

// Role is the part that an entry of the try list has in an experiment.
type Role struct {
	Experiment format.Experiment
	// Design is the index of the entry's design, or 0 for the entry of the failure.
	Design int
}

// Variant returns the variant of the role's design. For the failure, that is the control's.
func (r Role) Variant() string {
	if r.Experiment.Designs == nil {
		return ""
	}
	return r.Experiment.Designs[r.Design].Variant
}

// RoleAt returns the role of the entry with an index, and false if it has none.
func (s Setup) RoleAt(i int) (Role, bool) {
	for _, e := range s.Experiments {
		count := len(OfExperiment(e))
		if i < count {
			return Role{e, i}, true
		}
		i -= count
	}
	return Role{}, false
}
