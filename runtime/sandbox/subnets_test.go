package sandbox

import (
	"errors"
	"net/netip"
	"os"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/egress"
)

const fixedSubnet = "172.29.47.0/24"

// withFixedAddress returns the copy of a project whose service db has a fixed address, which web knows.
func withFixedAddress(t *testing.T, s Sandbox) (subnet netip.Prefix, db, web types.ServiceConfig) {
	db.Networks = map[string]*types.ServiceNetworkConfig{"default": {Ipv4Address: "172.29.47.10"}}
	web.Networks = map[string]*types.ServiceNetworkConfig{"default": nil}
	web.Environment = types.NewMappingWithEquals([]string{"DB=postgres://172.29.47.10:5432/shop"})
	web.ExtraHosts, web.Entrypoint = types.HostsList{"database": {"172.29.47.10"}}, types.ShellCommand{}
	pool := &types.IPAMPool{Subnet: fixedSubnet, Gateway: "172.29.47.254"}
	project := &types.Project{
		Name: s.Name("shop"), Services: types.Services{"db": db, "web": web},
		Networks: types.Networks{"default": {Ipam: types.IPAMConfig{Config: []*types.IPAMPool{pool}}}},
	}
	_, err := s.Isolate(t.Context(), project)
	require.NoError(t, err)

	subnet = netip.MustParsePrefix(pool.Subnet)
	require.True(t, subnet.Contains(netip.MustParseAddr(pool.Gateway)))
	return subnet, project.Services["db"], project.Services["web"]
}

func TestACopyKeepsItsFixedAddressesIfTheyAreFree(t *testing.T) {
	s := newSandbox(t)
	require.NoError(t, s.AvoidSubnets([]netip.Prefix{netip.MustParsePrefix("172.17.0.0/16")}))

	subnet, db, _ := withFixedAddress(t, s)
	require.Equal(t, fixedSubnet, subnet.String())
	require.Equal(t, "172.29.47.10", db.Networks["default"].Ipv4Address)
	require.Empty(t, s.Moved())
}

func TestACopyMovesItsFixedAddressesWithAllReferencesToThem(t *testing.T) {
	s, taken := newSandbox(t), netip.MustParsePrefix("172.24.0.0/13")
	require.NoError(t, s.AvoidSubnets([]netip.Prefix{taken}))

	subnet, db, web := withFixedAddress(t, s)
	require.False(t, subnet.Overlaps(taken), subnet)
	require.Equal(t, 24, subnet.Bits())

	address := netip.MustParseAddr(db.Networks["default"].Ipv4Address)
	require.True(t, subnet.Contains(address))
	require.EqualValues(t, 10, address.As4()[3])
	require.Equal(t, "postgres://"+address.String()+":5432/shop", *web.Environment["DB"])
	require.Equal(t, []string{address.String()}, web.ExtraHosts["database"])
	require.NotNil(t, web.Entrypoint, "an empty entrypoint replaces the image's")
	require.Nil(t, web.Command)

	again, _, _ := withFixedAddress(t, s)
	require.Equal(t, subnet, again, "every process must open the same copy")
}

func TestOnlyAddressesOfAMovedSubnetChange(t *testing.T) {
	moved := Moved{
		netip.MustParsePrefix("10.0.0.0/24"): netip.MustParsePrefix("10.9.8.0/24"),
		netip.MustParsePrefix("fd00:a::/64"): netip.MustParsePrefix("fd77:1:2:3::/64"),
	}
	for text, want := range map[string]string{
		"server 10.0.0.5:80; allow 10.0.0.0/24;": "server 10.9.8.5:80; allow 10.9.8.0/24;",
		"http://10.0.0.5/1/orders, 10.0.0.6.":    "http://10.9.8.5/1/orders, 10.9.8.6.",
		"redis://[fd00:a::5]:6379":               "redis://[fd77:1:2:3::5]:6379",
		"redis://user:abc:1@10.0.0.5:6379":       "redis://user:abc:1@10.9.8.5:6379",
		"db:5432:10.0.0.5":                       "db:5432:10.9.8.5",
		"trust 10.0.0.0/8":                       "",
		"110.0.0.5 10.0.1.5 1.10.0.0.5 12:30:45": "",
	} {
		if want == "" {
			want = text
		}
		require.Equal(t, want, moved.In(text))
	}
}

// withSubnet returns a project that declares a subnet, but no fixed address.
func withSubnet() *types.Project {
	pools := []*types.IPAMPool{{Subnet: fixedSubnet}}
	return &types.Project{Networks: types.Networks{"default": {Ipam: types.IPAMConfig{Config: pools}}}}
}

func movedSandbox(t *testing.T) Sandbox {
	s := newSandbox(t)
	require.NoError(t, s.AvoidSubnets([]netip.Prefix{netip.MustParsePrefix(fixedSubnet)}))
	return s
}

func TestOnlyANetworkThatHasMovedNamesItsOldSubnet(t *testing.T) {
	kept, moved := withSubnet(), withSubnet()
	isolated(t, newSandbox(t), kept)
	isolated(t, movedSandbox(t), moved)

	require.Equal(t, fixedSubnet, kept.Networks["default"].Ipam.Config[0].Subnet)
	require.Empty(t, kept.Networks["default"].Labels)
	require.Equal(t, fixedSubnet, moved.Networks["default"].Labels[egress.LabelOldSubnets])
}

func TestPartnersShareAFreeSubnetAndOthersMove(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir()) // List finds them there
	t.Setenv("TMP", os.Getenv("TMPDIR"))
	var boxes [3]Sandbox
	for i := range boxes {
		var err error
		boxes[i], err = New(os.TempDir())
		require.NoError(t, err)
	}
	first, second, stranger := boxes[0], boxes[1], boxes[2]

	require.NoError(t, first.ChooseSubnets(t.Context(), withSubnet(), second))
	require.NoError(t, second.ChooseSubnets(t.Context(), withSubnet(), first))
	require.NoError(t, stranger.ChooseSubnets(t.Context(), withSubnet(), ""))
	isolated(t, second, withSubnet())

	require.True(t, first.SharesSubnet(second))
	require.Empty(t, second.Moved())
	require.False(t, first.SharesSubnet(stranger))
	require.Equal(t, []string{fixedSubnet}, stranger.Moved().Old())
}

func TestAMovedCopyMayNotBeAllowedToReachItsOldSubnet(t *testing.T) {
	for host, isRefused := range map[string]bool{
		"all": true, "172.16.0.0/12": true, "172.29.47.10:5432": true, "172.29.48.10": false, "example.org": false,
	} {
		moved, kept := movedSandbox(t), newSandbox(t)
		isolated(t, moved, withSubnet())
		isolated(t, kept, withSubnet())

		require.Equal(t, isRefused, errors.Is(moved.Close(withSubnet(), []string{host}), egress.ErrMoved), host)
		require.NoError(t, kept.Close(withSubnet(), []string{host}))
	}
}
