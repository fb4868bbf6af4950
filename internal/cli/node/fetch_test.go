package node

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images/node/fetch"
)

func TestTheHeadOfAResponseHasAllHeaders(t *testing.T) {
	page := fetch.Page{Status: "200 OK", Header: http.Header{"X-Cache": {"HIT"}, "Age": {"2"}}}
	text, err := part(page, "head")
	require.NoError(t, err)
	require.Equal(t, "HTTP/1.1 200 OK\nAge: 2\nX-Cache: HIT\n\n", text)
}
