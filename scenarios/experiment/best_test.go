package experiment

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheBestRowsAreThoseThatNoOtherBeats(t *testing.T) {
	table := Table{Experiment: ejection()}.With(priced("a fixed ring", 328, 0))
	assert.Empty(t, table.Best(), "there is nothing to compare")

	table = table.With(priced("eject dead shards", 2, 0.19))
	assert.Equal(t, []string{"eject dead shards"}, table.Best())

	table = table.With(priced("cheap", 150, 0)).With(priced("dear", 2, 0.6)).With(measured(ejection(), "unpriced", 0))
	assert.Equal(t, []string{"eject dead shards", "cheap"}, table.Best())
}
