//go:build linux

package acceptance

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// engineOverTLS offers the engine's socket on a port of 127.0.0.1, because Wine has no Unix sockets. Only a client with
// this test's key can use it. It returns the variables that lead a Windows program there.
func engineOverTLS(t *testing.T, address string) map[string]string {
	t.Helper()
	socket, ok := strings.CutPrefix(address, "unix://")
	require.True(t, ok, "the engine must listen on a Unix socket, not at %s", address)
	dir, err := os.MkdirTemp(os.Getenv("WINE_WORK"), "keys") //nolint:usetesting // Wine must see it
	require.NoError(t, err)
	listener, err := tls.Listen("tcp", "127.0.0.1:0", mutualTLS(t, dir))
	require.NoError(t, err)
	var running sync.WaitGroup
	t.Cleanup(func() {
		_ = listener.Close()
		running.Wait()
	})
	running.Go(func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			running.Go(func() { relayToSocket(t, conn.(*tls.Conn), socket) })
		}
	})
	return map[string]string{
		"DOCKER_HOST": "tcp://" + listener.Addr().String(), "DOCKER_TLS_VERIFY": "1", "DOCKER_CERT_PATH": "Z:" + dir,
	}
}

// relayToSocket copies both directions until they or the test have ended.
func relayToSocket(t *testing.T, client *tls.Conn, socket string) {
	defer client.Close()
	if client.HandshakeContext(t.Context()) != nil {
		return
	}
	server, err := net.DialUnix("unix", nil, &net.UnixAddr{Name: socket})
	if err != nil {
		t.Error(err)
		return
	}
	defer server.Close()
	defer context.AfterFunc(t.Context(), func() { _, _ = client.Close(), server.Close() })()
	var upward sync.WaitGroup
	upward.Go(func() {
		_, _ = io.Copy(server, client)
		_ = server.CloseWrite()
	})
	_, _ = io.Copy(client, server)
	_ = client.CloseWrite()
	upward.Wait()
}

// mutualTLS creates one certificate for both sides. It writes the files of Docker's client into a folder, and returns
// the server's configuration.
func mutualTLS(t *testing.T, dir string) *tls.Config {
	t.Helper()
	public, private, err := ed25519.GenerateKey(rand.Reader)
	require.NoError(t, err)
	template := &x509.Certificate{NotAfter: time.Now().Add(24 * time.Hour), IPAddresses: []net.IP{{127, 0, 0, 1}}}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	require.NoError(t, err)
	key, err := x509.MarshalPKCS8PrivateKey(private)
	require.NoError(t, err)
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	for name, content := range map[string][]byte{
		"ca.pem": certificate, "cert.pem": certificate,
		"key.pem": pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), content, 0o600))
	}
	clients := x509.NewCertPool()
	require.True(t, clients.AppendCertsFromPEM(certificate))
	return &tls.Config{
		Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: private}},
		ClientAuth:   tls.RequireAndVerifyClientCert,
		ClientCAs:    clients,
		MinVersion:   tls.VersionTLS13,
	}
}
