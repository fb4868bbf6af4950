package replay

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheTranscriptsWithAHeaderOrAFooterExist(t *testing.T) {
	var names []string
	for _, s := range slices.Concat(subjects(t), experiments(t)) {
		names = append(names, s.Name())
	}
	assert.Subset(t, names, slices.Concat(withHeader, withFooter))
}
