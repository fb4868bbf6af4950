package hall

import (
	"net"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheRoomGetsTheAddressOfTheWiFi(t *testing.T) {
	devices := []net.Interface{
		{Index: 1, Name: "eth0"},
		{Index: 2, Name: "docker0", Flags: net.FlagRunning},
		{Index: 3, Name: "tun0", Flags: net.FlagRunning | net.FlagPointToPoint},
		{Index: 4, Name: "wlan0", Flags: net.FlagRunning},
	}
	addresses := func(d *net.Interface) ([]net.Addr, error) {
		return []net.Addr{&net.IPNet{IP: net.IPv6loopback}, &net.IPNet{IP: net.IPv4(192, 0, 2, byte(d.Index))}}, nil
	}
	assert.Equal(t, "192.0.2.4", roomAddress(devices, addresses).String())
	assert.Equal(t, "127.0.0.1", roomAddress(devices[:3], addresses).String())
}

func TestTheProjectorAnswersOnlyToItsOwnName(t *testing.T) {
	page := Projector(func(bool) string { return "" })
	for host, want := range map[string]int{"127.0.0.1:1": http.StatusOK, "other.test:1": http.StatusForbidden} {
		response := httptest.NewRecorder()
		page.ServeHTTP(response, httptest.NewRequest("GET", "http://"+host+"/screen", nil))
		assert.Equal(t, want, response.Code, host)
	}
}

func TestALabCannotRunScriptsOnPhones(t *testing.T) {
	html := markup("*a* <script>1</script> [b](javascript:1)")
	assert.Contains(t, html, "<em>a</em>")
	assert.NotContains(t, html, "script")
}
