package protocol

import (
	"context"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

type connTo struct {
	net.Conn
	ip     string
	closed bool
}

func (c *connTo) RemoteAddr() net.Addr { return &net.TCPAddr{IP: net.ParseIP(c.ip), Port: 8080} }
func (c *connTo) Close() error         { c.closed = true; return nil }

func TestAServiceThatInheritsTheAddressOfTheTargetGetsNoRequests(t *testing.T) {
	for _, c := range []struct {
		name              string
		handshake         time.Duration
		before, now, want string
	}{
		{"the target has moved", time.Second, "172.18.0.2", "172.18.0.3", "172.18.0.3"},
		{"the target is not back yet", time.Second, "172.18.0.2", "", ""},
		{"the link is only slow", time.Second, "172.18.0.2", "172.18.0.2", "172.18.0.2"},
		{"a quick handshake needs no second lookup", time.Millisecond, "172.18.0.2", "", "172.18.0.2"},
		{"a public name rotates", time.Second, "203.0.113.1", "203.0.113.2", "203.0.113.1"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var unknown error
			if c.now == "" {
				unknown = &net.DNSError{IsNotFound: true}
			}
			var first *connTo
			d := dialer{
				connect: func(context.Context, string, string) (net.Conn, time.Duration, error) {
					if first == nil {
						first = &connTo{ip: c.before}
						return first, c.handshake, nil
					}
					return &connTo{ip: c.now}, 0, unknown
				},
				lookup: func(_ context.Context, _, host string) ([]net.IP, error) {
					assert.Equal(t, "api", host)
					return []net.IP{net.ParseIP(c.now)}, unknown
				},
			}
			conn, err := d.dial(t.Context(), "tcp", "api:8080")
			assert.Equal(t, c.want != c.before, first.closed)
			if c.want == "" {
				require.ErrorIs(t, err, unknown)
				return
			}
			require.NoError(t, err)
			assert.Equal(t, c.want+":8080", conn.RemoteAddr().String())
		})
	}
}
