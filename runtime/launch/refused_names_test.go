package launch_test

import (
	"context"
	"net/netip"
	"sync"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// nameServer has the address of each name, and records the lookups.
type nameServer struct {
	addresses map[string]string

	mu    sync.Mutex
	asked []string
}

func (n *nameServer) LookupNetIP(_ context.Context, _, host string) ([]netip.Addr, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.asked = append(n.asked, host)
	address, err := netip.ParseAddr(n.addresses[host])
	return []netip.Addr{address}, err
}

func TestARefusedHostHasTheNameInTheServicesSettings(t *testing.T) {
	names := &nameServer{addresses: map[string]string{
		"mail.example.org": "192.0.2.1", "pay.example.org": "192.0.2.2",
		"a.example.org": "192.0.2.3", "b.example.org": "192.0.2.3",
	}}
	f := newFencing(t)
	l := launch.New(f, launch.Options{
		Address: f.Address(), LockDir: t.TempDir(), NodeBinary: build(t, "1"), Resolver: names,
	})
	require.NoError(t, startClosed(t, l, func(_ *types.Project, web *types.ServiceConfig) {
		web.Environment = types.NewMappingWithEquals([]string{
			"SMTP_HOST=mail.example.org", "PAYMENTS=https://key.of.shop:x@pay.example.org/v1", "DB_HOST=db",
			"KAFKA_BROKERS=a.example.org:9092, b.example.org:9092", "PASSWORD=correct.horse.battery",
		})
	}))

	refused, err := l.Refused(t.Context(), "lab")
	require.NoError(t, err)
	require.Empty(t, refused)
	require.Empty(t, names.asked, "without a refusal, nothing is looked up")

	for _, to := range []string{"192.0.2.1", "192.0.2.2", "192.0.2.3", "192.0.2.4"} {
		f.refused = append(f.refused, wire.Refused{To: netip.MustParseAddr(to), TTL: uint8(f.ttls["web"]), Count: 1})
	}
	refused, err = l.Refused(t.Context(), "lab")
	require.NoError(t, err)

	var hosts []string
	for _, r := range refused {
		hosts = append(hosts, r.Host)
	}
	require.Equal(t, []string{"192.0.2.3", "192.0.2.4", "mail.example.org", "pay.example.org"}, hosts)
	require.ElementsMatch(t, []string{"a.example.org", "b.example.org", "mail.example.org", "pay.example.org"},
		names.asked, "no secret may reach a name server")
}
