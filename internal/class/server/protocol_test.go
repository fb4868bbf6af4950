package server

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
)

// Scripts and the client of 14074697 never ask for the protocol.
func TestTheServerStatesItsProtocolAndServesThoseWhoDoNotAskForIt(t *testing.T) {
	r := serve(t, func(o *Options) {
		o.Course.Labs = []board.Lab{{Slug: "cache", Exercises: []board.Exercise{{ID: "share", Worth: 5, Varies: true}}}}
	})
	ada := r.join("Ada")
	info, err := ada.Info(t.Context())
	require.NoError(t, err)
	require.Equal(t, class.Protocol, info.Protocol)

	put := func(bearer, path string, body any) {
		text, err := json.Marshal(body)
		require.NoError(t, err)
		code, said := r.try(r.browser(), bearer, request{http.MethodPut, path, string(text)})
		require.Equal(t, http.StatusOK, code, said)
	}
	personal := class.Assignment{Name: "one", Exercises: []string{"cache"}, Personal: true}
	put(r.tokens.Instructor, "/api/assignments/one", personal)
	s := work(t, 5)
	put(ada.bearer, "/api/students/"+ada.ID+"/submissions/"+s.Key, s)
}
