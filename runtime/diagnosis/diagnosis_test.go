package diagnosis

import (
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
)

func TestARefusedPullGetsTheAdviceForItsCause(t *testing.T) {
	for text, want := range map[string]string{
		"authentication required - personal access token is expired":                  ExpiredLogin.Advice,
		"unauthorized: incorrect username or password":                                ExpiredLogin.Advice,
		"error from registry: You have reached your unauthenticated pull rate limit.": PullLimit.Advice,
		"manifest unknown": "",
		"build image app: exit code: 1\n  npm: 429 Too Many Requests": "",
	} {
		require.Equal(t, want, hint.Of(Registry(errors.New(text))), text)
	}
	require.False(t, RefusesLogin(errors.New("build image app: exit code: 1\n  npm: 401 Unauthorized")))
}

func TestOnlyAFailedDownloadBlamesTheMirror(t *testing.T) {
	for text, blamed := range map[string]bool{
		"Temporary failure resolving 'deb.debian.org'":                    true,
		"E: Failed to fetch http://m/a.deb  407  Proxy Authentication":    true,
		"E: Failed to fetch http://m/a.deb (28: No space left on device)": false,
		"E: Unable to locate package redis":                               false,
	} {
		require.Equal(t, blamed, errors.Is(Mirror(errors.New(text)), NoMirror), text)
	}
}

func TestTheRoutesOfAVPNAreNamed(t *testing.T) {
	const (
		home = "Iface Destination Gateway Flags RefCnt Use Metric Mask\n" +
			"wlan0\t00000000\t0101A8C0\t0003\t0\t0\t0\t00000000\t0\n" +
			"wlan0 0001A8C0 0 1 0 0 0 00FFFFFF 0\ndocker0 000011AC 0 1 0 0 0 0000FFFF 0\n"
		vpn     = "tun0 0000000A 0 1 0 0 0 000000FF 0\ntun0 000010AC 0 1 0 0 0 0000F0FF 0\n"
		network = "br-1 000012AC 0 1 0 0 0 0000FFFF 0\n"
	)
	refused := errors.New("all predefined address pools have been fully subnetted")
	err := Network(refused, home+vpn+network)
	require.EqualError(t, err, RoutedRanges.Text+": 172.16.0.0/12 on tun0: "+refused.Error())
	require.Contains(t, hint.Of(err), "default-address-pools")
	for _, table := range []string{"", home, home + vpn + strings.Repeat(network, 29)} {
		require.Contains(t, hint.Of(Network(refused, table)), "docker network prune")
	}
	require.Empty(t, hint.Of(Network(errors.New("no such driver"), home+vpn)))
}

func TestTheManualQuotesEveryCause(t *testing.T) {
	page, err := os.ReadFile("../../docs/troubleshooting.md")
	require.NoError(t, err)
	for _, c := range []*Cause{FullDisk, ExpiredLogin, PullLimit, NoMirror, RoutedRanges, UsedRanges, RemappedUsers} {
		require.Contains(t, string(page), "| `"+c.Text+"` |")
	}
}
