package cataloguetest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestTheCatalogueIsInTheOrderOfTheBook(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	var slugs []string
	first := map[int]string{}
	for _, e := range entries {
		slugs = append(slugs, e.Slug)
		if first[e.Chapter] == "" {
			first[e.Chapter] = e.Slug
		}
	}
	require.Equal(t, labs.BookOrder, slugs, "add a new lab to its chapter in labs/code/labs/order.go")
	require.Equal(t, []string{"replicated-service", "sharded-memcache", "video-thumbnailer", "join-barrier"},
		[]string{first[5], first[6], first[10], first[12]})
}
