package protocol

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNoProtocolClaimsOtherBytes(t *testing.T) {
	others := []string{
		"", "\r\n", "\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03" + strings.Repeat("\x00", 506), "\x17\x03\x03\x00\x02ab",
		"SSH-2.0-OpenSSH_9.6\r\n", "EHLO example.com\r\n", "GET / RTSP/1.0\r\n\r\n", `{"get": "a"}` + "\r\n",
		"set the table for two\r\n", "SELECT a\r\nFROM b\r\n", "*2 apples\r\n", "*2\r\n$5\r\nlight\r\n$1\r\nb\r\n",
		strings.Repeat("\x00", 9), strings.Repeat("\x00", 1448), "AND " + strings.Repeat("x", 1444),
	}
	random := rand.NewChaCha8([32]byte{})
	for size := range 20_000 {
		data := make([]byte, size%1500)
		random.Read(data)
		others = append(others, string(data))
	}
	for _, p := range All() {
		for _, data := range others {
			require.False(t, claims(p, client(data)) || claims(p, server(data)), "%s claims %q", p.Name, data)
		}
	}
}

// responseCounter is an Observer that counts responses.
type responseCounter struct{ responses int }

func (*responseCounter) Request(uint64, Request)      {}
func (*responseCounter) Begun(uint64, Response, Rest) {}
func (o *responseCounter) Response(uint64, Response)  { o.responses++ }
func (*responseCounter) Messages(Messages)            {}

func TestCommonRequestsAllocateNothing(t *testing.T) {
	for _, c := range []struct {
		protocol          Protocol
		request, response string
	}{
		{http1Protocol, httpRequest("GET /pages/7"), httpChunked + "\r\n1\r\nx\r\n0\r\n\r\n"},
		{redisProtocol, resp("get a"), "$1\r\nb\r\n"},
		{memcachedProtocol, crlf("get a"), crlf("VALUE a 0 1", "b", "END")},
	} {
		var o responseCounter
		p, request, response := c.protocol.New(&o), []byte(c.request), []byte(c.response)
		require.Zero(t, testing.AllocsPerRun(100, func() { p.Client(request); p.Server(response) }), c.protocol.Name)
		require.Equal(t, 101, o.responses)
	}
}

func TestRequestsWithoutResponsesAreLimited(t *testing.T) {
	pings := []byte(strings.Repeat("PING\r\n", maxOpen+1))
	require.ErrorIs(t, redisProtocol.New(new(responseCounter)).Client(pings), errTooManyOpen)
}
