package design

import (
	"context"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
)

// answeringSite answers each request with the node and the command that have sent it.
type answeringSite struct {
	fakeSite
}

func (a *answeringSite) runs(design) bool { return a.starts > 0 }

func (*answeringSite) Run(_ context.Context, node string, command []string, _ string, out io.Writer) (int, error) {
	_, err := io.WriteString(out, node+": "+strings.Join(command, " "))
	return 0, err
}

func watcherOf(t *testing.T, on site, shown io.Writer, edits ...Edit) *watcher {
	s := sessionOf(t, on, "shop", Example{Folder: "solution/edge-cache", Edits: edits})
	s.con = console.New(nil, shown, shown)
	return &watcher{session: s}
}

func TestARequestGoesToTheFrontOfADesignThatIsStartedOnce(t *testing.T) {
	var shown strings.Builder
	on := &answeringSite{}
	w := watcherOf(t, on, &shown)
	for _, line := range []string{"GET /products/1", "get shop-2:81/products/2"} {
		require.NoError(t, w.loop().React(t.Context(), line)(t.Context()))
	}
	require.Equal(t, 1, on.starts)
	require.Regexp(t, `client: .* http://front:8080/products/1 .*--print head`, shown.String())
	require.Contains(t, shown.String(), " http://design-shop-shop-2:81/products/2 ")
	require.ErrorContains(t, w.send(t.Context(), "GET products/1"), `the lab has no node "products"`)
	require.Contains(t, w.brief.requestHelp(), "`GET /products/1`")
}

func TestNoRequestIsSentToAnInvalidDesign(t *testing.T) {
	w := watcherOf(t, &answeringSite{}, io.Discard, Edit{"compose.yaml", "ddsctl/nginx", "apache"})
	require.ErrorContains(t, w.send(t.Context(), "GET /"), `the image "apache" is not a part of this brief`)
}
