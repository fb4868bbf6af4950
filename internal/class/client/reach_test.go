package client

import (
	"crypto/tls"
	"encoding/json"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/secret"
)

// serveContact serves only the contact of a class, or nothing at all if contact is nil, and returns the address.
func serveContact(t *testing.T, dir string, contact http.HandlerFunc) (address, pin string) {
	t.Helper()
	own, pin, err := secret.OwnCertificate(dir, []string{"127.0.0.1"}, time.Now())
	require.NoError(t, err)
	web := httptest.NewUnstartedServer(stating(class.Protocol, contact))
	web.TLS = &tls.Config{Certificates: []tls.Certificate{own}, MinVersion: tls.VersionTLS13}
	web.StartTLS()
	t.Cleanup(web.Close)
	return web.URL, pin
}

func told(c class.Contact) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { _ = json.NewEncoder(w).Encode(c) }
}

func TestAMemberFollowsTheServerToItsOtherAddresses(t *testing.T) {
	dir := t.TempDir()
	now, pin := serveContact(t, dir, told(class.Contact{Class: "Autumn", Name: "Ada Lovelace", Known: true, URLs: []string{"https://laptop.local:8443", "http://192.0.2.9", "https://user@192.0.2.9/x"}}))
	foreign, _ := serveContact(t, t.TempDir(), told(class.Contact{Class: "Trap"}))
	silent, err := net.Listen("tcp", "127.0.0.1:0") // accepts, and never answers
	require.NoError(t, err)
	defer silent.Close()
	gone, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, gone.Close())

	m := Member{Class: "Class", ID: "0123456789abcdef", Name: "Ada", Secret: "s", Pin: pin,
		Server: "https://" + gone.Addr().String(), Others: []string{"https://" + silent.Addr().String(), foreign, now}}
	moved, c, contact, err := m.Reach(t.Context(), "")
	require.NoError(t, err)
	defer c.Close()
	require.True(t, contact.Known)
	require.Equal(t, now, moved.Server)
	require.Equal(t, "Autumn Ada Lovelace", moved.Class+" "+moved.Name)
	require.Equal(t, []string{"https://laptop.local:8443", m.Server, m.Others[0], foreign}, moved.Others, "only whole addresses with TLS")
	require.False(t, moved.Same(m))

	m.Others = m.Others[:1] // the one that never answers holds nobody up
	_, _, _, err = m.Reach(t.Context(), "")
	require.ErrorContains(t, err, "refused")
	require.True(t, Later(err))
}

func TestARefusalOfTheContactIsReturned(t *testing.T) {
	for _, status := range []int{http.StatusNotFound, http.StatusUnauthorized} {
		address, pin := serveContact(t, t.TempDir(), func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(status)
		})
		m := Member{ID: "0123456789abcdef", Pin: pin, Server: address}

		_, _, _, err := m.Reach(t.Context(), "")
		var refusal *Refusal
		require.ErrorAs(t, err, &refusal)
		require.Equal(t, status, refusal.Status)
	}
}
