//go:build linux

package agent_test

import (
	"fmt"
	"net/http"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

func TestAConnectionThatCannotBeTakenOverIsReported(t *testing.T) {
	if _, err := exec.LookPath("setpriv"); err != nil {
		t.Skip("setpriv is missing")
	}
	t.Setenv(dropVariable, "net_bind_service")
	c := newTown(t, "a", "b")
	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError})
	require.Equal(t, "200 1", c.openShopAt(t, false, 80).connect(t).post("/charge"))
	state := c.state(t, id)
	require.Equal(t, wire.No, state.Verified)
	require.Regexp(t, "^the wire cannot take over a connection: .*:80 .*permission denied$", state.Hits.Refused)
}

func TestAProbeThatAProxyPassesOnIsNotCounted(t *testing.T) {
	c := newTown(t, "a", "b")
	w := c.watch(t)
	conn := c.openShop(t, false).connect(t)
	fmt.Fprintf(conn, "HEAD /stub_status HTTP/1.1\r\nHost: b\r\nUser-Agent: %s\r\n\r\n", reqkind.OwnUserAgent)
	response, err := http.ReadResponse(conn.in, &http.Request{Method: http.MethodHead})
	require.NoError(t, err)
	response.Body.Close()
	require.Equal(t, "200 1", conn.post("/charge"))
	link := w.until(t, "a", "b", 8080, func(l linkreport.Link) bool { return l.Operations["POST /charge"].Ended > 0 })
	require.Len(t, link.Operations, 1)
	require.EqualValues(t, 1, link.Counts.Sent)
	require.Len(t, w.report().Exchanges, 1)
}
