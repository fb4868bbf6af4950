package egress_test

import (
	"errors"
	"net/netip"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/egress"
)

func TestAHostIsANameAnAddressOrASubnetWithAnOptionalPort(t *testing.T) {
	subnet := netip.MustParsePrefix
	for text, want := range map[string]egress.Host{
		"mail.example.org":     {Name: "mail.example.org"},
		"mail.example.org:587": {Name: "mail.example.org", Port: 587},
		"192.0.2.1":            {Subnet: subnet("192.0.2.1/32")},
		"192.0.2.0/24:443":     {Subnet: subnet("192.0.2.0/24"), Port: 443},
		"2001:db8::1":          {Subnet: subnet("2001:db8::1/128")},
		"[2001:db8::1]:25":     {Subnet: subnet("2001:db8::1/128"), Port: 25},
	} {
		got, err := egress.ParseHost(text)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}

	for _, text := range []string{
		"", "*", "*.example.org", "https://example.org", "example.org:0", "example.org:70000", "example.org:", "a b",
		"192.0.2.300", "192.0.2.0/33", "all:25", ":25",
	} {
		_, err := egress.ParseHost(text)
		require.ErrorContains(t, err, "is not a host", text)
	}
}

func TestOnlyCloseMarksAProject(t *testing.T) {
	project := &types.Project{Extensions: types.Extensions{"x-ddsctl-closed": []any{"example.org"}}}
	_, closed := egress.Allowed(project)
	require.False(t, closed)

	require.NoError(t, egress.Close(project, nil))
	hosts, closed := egress.Allowed(project)
	require.True(t, closed)
	require.Empty(t, hosts)

	require.NoError(t, egress.Close(project, []string{"example.org", egress.All}))
	_, closed = egress.Allowed(project)
	require.False(t, closed)
}

func TestRefusalsAreSummedAndExplainAnError(t *testing.T) {
	mail := egress.Refusal{From: "web", Host: "mail.example.org", Port: 25, Protocol: "tcp", Count: 2}
	ping := egress.Refusal{From: "db", Host: "2001:db8::1", Protocol: "icmp", Count: 1}
	sum := egress.Sum(egress.Refusals{mail, ping}, egress.Refusals{mail})
	failure := errors.New("web has exited")

	require.ErrorIs(t, sum.Check(failure), failure)
	require.ErrorContains(t, sum.Check(failure),
		"\n  db -> 2001:db8::1 (icmp), once\n  web -> mail.example.org:25 (tcp), 4 times\n")
	require.Equal(t, egress.Refusals{mail}, sum.Since(egress.Refusals{mail, ping}))
	require.NoError(t, sum.Check(nil))
	require.Equal(t, failure, egress.Sum().Check(failure))
}
