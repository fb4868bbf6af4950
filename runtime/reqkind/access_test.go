package reqkind

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWritesAreToldFromReads(t *testing.T) {
	for protocol, c := range map[string]struct{ writes, reads []string }{
		"http":       {[]string{"POST /charge", "DELETE /cart/{id}"}, []string{"GET /posts", "POST /health"}},
		"postgresql": {[]string{"INSERT", "COMMIT"}, []string{"SELECT", "BEGIN", "SET"}},
		"redis":      {[]string{"LPUSH", "BRPOP", "SETEX", "EXEC"}, []string{"GET", "SCAN", "CLIENT SETINFO", "PING"}},
		"grpc":       {[]string{"shop.Orders/Ship"}, []string{"shop.Cart/GetCart", "grpc.health.v1.Health/Check"}},
		"tls":        {nil, []string{"POST /charge"}},
	} {
		for _, operation := range c.writes {
			require.True(t, Writes(protocol, operation), operation)
		}
		for _, operation := range c.reads {
			require.False(t, Writes(protocol, operation), operation)
		}
	}
}
