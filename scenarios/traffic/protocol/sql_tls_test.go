package protocol

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"io"
	"net"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// certified writes a certificate for 127.0.0.1 and its key to a folder, and returns a pool that trusts it.
func certified(t *testing.T, dir string) (certificate, key string, trusted *x509.CertPool) {
	t.Helper()
	s := httptest.NewTLSServer(nil)
	defer s.Close()
	private, err := x509.MarshalPKCS8PrivateKey(s.TLS.Certificates[0].PrivateKey)
	require.NoError(t, err)
	certificate, key = filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem")
	for path, block := range map[string]*pem.Block{certificate: {Type: "CERTIFICATE", Bytes: s.Certificate().Raw}, key: {Type: "PRIVATE KEY", Bytes: private}} {
		require.NoError(t, os.WriteFile(path, pem.EncodeToMemory(block), 0o600))
	}
	trusted = x509.NewCertPool()
	trusted.AddCert(s.Certificate())
	return certificate, key, trusted
}

// encrypted tests the TLS modes of a database with a certificate for 127.0.0.1. query finds a row only if the connection
// uses TLS, and modes says whether a mode succeeds without trusting the certificate.
func encrypted(t *testing.T, url, query string, trusted *x509.CertPool, modes map[string]bool) {
	t.Helper()
	for mode, lax := range modes {
		require.Equal(t, FoundHit, opened(t, url+mode, func(c *Config) {
			c.TLS = &tls.Config{RootCAs: trusted, MinVersion: tls.VersionTLS12}
		}).must(statement(query), "", "").Found, mode)
		conn, err := made(t, url+mode).protocol.Open(t.Context())
		require.Equal(t, lax, err == nil, "%s: %v", mode, err)
		if err == nil {
			require.NoError(t, conn.Close())
		}
	}
	require.Equal(t, FoundMiss, opened(t, url).must(statement(query), "", "").Found, "no TLS unless the URL asks for it")
}

func TestAURLThatDemandsTLSIsNotServedWithoutIt(t *testing.T) {
	address := listen(t, func(conn net.Conn) { // a PostgreSQL without TLS
		if _, err := io.ReadFull(conn, make([]byte, 8)); err == nil {
			_, _ = conn.Write([]byte("N"))
			_, _ = io.Copy(io.Discard, conn)
		}
	})
	for _, mode := range []string{"require", "verify-ca", "verify-full"} {
		_, err := made(t, "postgres://"+address+"/shop?sslmode="+mode).protocol.Open(t.Context())
		require.ErrorContains(t, err, "refused TLS", mode)
	}

	// The greeting of a MySQL without TLS: protocol 10, version, connection, 8 random bytes, capabilities without SSL
	// (0x0800), character set, status, more capabilities, 13 more random bytes, and the login method.
	greeting := "\x0a5.7\x00\x01\x00\x00\x0012345678\x00\x01\x82\x21\x02\x00\x08\x00\x15" + strings.Repeat("\x00", 10) + "123456789012\x00mysql_native_password\x00"
	address = listen(t, func(conn net.Conn) {
		_, _ = conn.Write(append([]byte{byte(len(greeting)), 0, 0, 0}, greeting...))
		_, _ = io.Copy(io.Discard, conn)
	})
	_, err := made(t, "mysql://"+address+"/shop?tls=true").protocol.Open(t.Context())
	require.ErrorContains(t, err, "TLS")
	for _, url := range []string{"postgres://x/y?sslmode=on", "postgres://x/y?sslrootcert=a", "mysql://x/y?tls=maybe"} {
		target, err := workload.ParseTarget(url)
		require.NoError(t, err)
		table, err := Builtin()
		require.NoError(t, err)
		_, err = table.New(Config{Target: target})
		require.Error(t, err, url)
	}
}
