package server

import (
	"net/http"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestSimultaneousUndosTakeBackOneGradeAndKeepTheComment(t *testing.T) {
	w := week{room: serveWeek(t, func(*Options) {})}
	w.colleagueSets(class.SetMark{Points: 0.5, Reason: "first", Comment: new("stays")})
	w.colleagueSets(class.SetMark{Points: 1, Reason: "second"})
	w.colleagueSets(class.SetMark{Points: 2, Reason: "third"})

	var all sync.WaitGroup
	c := w.instructor()
	failures := make([]error, 8)
	for i := range failures {
		all.Go(func() { _, failures[i] = c.UndoMark(t.Context(), zoe, sidecar, "strict", nil) })
	}
	all.Wait()

	refused := 0
	for _, err := range failures {
		if err != nil {
			assert.Equal(t, http.StatusConflict, status(t, err))
			refused++
		}
	}
	require.Equal(t, len(failures)-1, refused)
	require.Equal(t, "1|second|stays", w.stored(zoe))
}

func TestOfSimultaneousEditsOfACommentOnlyOneIsStored(t *testing.T) {
	w := week{room: serveWeek(t, func(*Options) {})}
	var all sync.WaitGroup
	saved := make(chan string, 4)
	for _, text := range []string{"a", "b", "c", "d"} {
		web, body := w.browser(), `{"comment":"`+text+`","seen":{"comment":""}}`
		all.Go(func() {
			edit := request{"PATCH", "/api/students/" + zoe + "/marks/" + sidecar + "/strict", body}
			if code, _ := w.try(web, w.tokens.Instructor, edit); code == http.StatusOK {
				saved <- text
			}
		})
	}
	all.Wait()

	require.Len(t, saved, 1)
	require.Equal(t, "0||"+<-saved, w.stored(zoe))
}
