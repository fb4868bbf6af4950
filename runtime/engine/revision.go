package engine

import "strconv"

// A revision is an empty volume whose LabelOptions replaces that of the helper with LabelAsked. The labels of a
// container cannot be changed, and creating a volume is much faster than recreating the helper (ADR 1).

// The labels of a revision.
const (
	// LabelRevises is the ID of the helper. A revision has no meaning without that container.
	LabelRevises = "ddsctl.revises"
	// LabelRevision is its number. The highest one counts.
	LabelRevision = "ddsctl.revision"
)

// Revision returns the number of a revision, or 0 for any other volume.
func (v Volume) Revision() int {
	number, _ := strconv.Atoi(v.Labels[LabelRevision])
	return number
}

// RevisionOf returns the latest revision of a container, if it has one.
func (s State) RevisionOf(c Container) (latest Volume, found bool) {
	for _, v := range s.Volumes {
		if v.Revision() > latest.Revision() && v.Labels[LabelRevises] == c.ID {
			latest, found = v, true
		}
	}

	return latest, found
}
