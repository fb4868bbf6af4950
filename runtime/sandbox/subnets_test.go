package sandbox

import (
	"net/netip"
	"os"
	"path/filepath"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"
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
	taken := netip.MustParsePrefix("172.24.0.0/13")
	for name, prepare := range map[string]func(Sandbox) error{
		"taken":    func(s Sandbox) error { return s.AvoidSubnets([]netip.Prefix{taken}) },
		"compared": Sandbox.MoveSubnets,
	} {
		s := newSandbox(t)
		require.NoError(t, prepare(s))

		subnet, db, web := withFixedAddress(t, s)
		require.NotEqual(t, fixedSubnet, subnet.String(), name)
		require.False(t, name == "taken" && subnet.Overlaps(taken), subnet)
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
		"\x0010.0.0.5":                           "",
	} {
		if want == "" {
			want = text
		}
		require.Equal(t, want, moved.In(text))
	}
}

func TestMountedSettingsGetTheNewAddressesButStoredDataDoesNot(t *testing.T) {
	s, dir := newSandbox(t), t.TempDir()
	require.NoError(t, s.MoveSubnets())
	withFixedAddress(t, s)

	const text = "172.29.47.10"
	changes := map[string]bool{"conf/Caddyfile": true, "data/app.ini": true, "data/appendonly.aof": false}
	for name := range changes {
		require.NoError(t, os.MkdirAll(filepath.Join(dir, filepath.Dir(name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o444))
	}
	require.NoError(t, os.Mkdir(filepath.Join(dir, "pages"), 0o755))

	var web types.ServiceConfig
	for _, folder := range []string{"conf", "data", "pages"} {
		mount := types.ServiceVolumeConfig{Type: types.VolumeTypeBind, Source: filepath.Join(dir, folder)}
		mount.ReadOnly = folder != "data"
		web.Volumes = append(web.Volumes, mount)
	}
	project := &types.Project{Services: types.Services{"web": web}}
	_, err := s.Isolate(t.Context(), project)
	require.NoError(t, err)

	mounts := s.Uncopied(project)
	require.Len(t, mounts, 2, "a read-only folder without addresses stays shared")
	for _, m := range mounts {
		require.NoError(t, os.MkdirAll(filepath.Dir(m.Copy), 0o755))
		require.NoError(t, CopyAsIs(t.Context(), m.Original, m.Copy))
		require.Empty(t, s.MoveAddresses(m))
	}

	for name, isChanged := range changes {
		original, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		require.Equal(t, text, string(original))

		copied, err := os.ReadFile(s.mirror(resolved(filepath.Join(dir, name))))
		require.NoError(t, err)
		require.Equal(t, isChanged, string(copied) != text, name)
	}
}
