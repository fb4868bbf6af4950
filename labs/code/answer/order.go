package answer

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// Shuffled returns the choices of a question in an order that depends only on their texts, because authors like to put
// the right answer second.
func Shuffled(ex format.Exercise) []format.Choice {
	rank := func(c format.Choice) []byte {
		sum := sha256.Sum256([]byte(ex.ID + "\x00" + c.Text))
		return sum[:]
	}
	return slices.SortedStableFunc(slices.Values(ex.Predict.Choices), func(a, b format.Choice) int {
		return bytes.Compare(rank(a), rank(b))
	})
}
