package secret

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

// This file creates a certificate for a class server, and lets students verify it.
//
// A laptop in a classroom has no public certificate. The server therefore creates a certificate authority when it first
// starts. The link that the instructor hands out contains the hash of the authority's key, so students need to trust
// only the link.

const (
	authorityYears = 10
	serverYears    = 2
	backdated      = time.Hour // the clocks of a class differ

	authorityFile = "ca.pem"
	keyFile       = "ca-key.pem"
)

// OwnCertificate returns a certificate for the given hosts (names and addresses) and the pin of its authority. The
// authority is stored in dir and created if it is missing. Only the authority's key is ever written to disk.
func OwnCertificate(dir string, hosts []string, now time.Time) (tls.Certificate, string, error) {
	authority, key, err := load(dir)
	if errors.Is(err, fs.ErrNotExist) {
		authority, key, err = found(dir, now)
	}
	if err != nil {
		return tls.Certificate{}, "", fmt.Errorf("the certificate authority in %s: %w", dir, err)
	}
	mine, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return tls.Certificate{}, "", err
	}
	template := &x509.Certificate{
		SerialNumber: serial(), Subject: pkix.Name{CommonName: "ddsctl class server"},
		NotBefore: now.Add(-backdated), NotAfter: now.AddDate(serverYears, 0, 0),
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	for _, h := range hosts {
		if ip := net.ParseIP(h); ip != nil {
			template.IPAddresses = append(template.IPAddresses, ip)
		} else {
			template.DNSNames = append(template.DNSNames, h)
		}
	}
	der, err := x509.CreateCertificate(rand.Reader, template, authority, &mine.PublicKey, key)
	if err != nil {
		return tls.Certificate{}, "", err
	}
	return tls.Certificate{Certificate: [][]byte{der, authority.Raw}, PrivateKey: mine}, CertificatePin(authority), nil
}

// CertificatePin returns the hash of a certificate's key, as it appears in links.
func CertificatePin(c *x509.Certificate) string {
	sum := sha256.Sum256(c.RawSubjectPublicKeyInfo)
	return base64.RawURLEncoding.EncodeToString(sum[:])
}

// PinnedTLS returns the TLS configuration of a client that trusts only the authority with the given pin for this host.
func PinnedTLS(host, pin string) *tls.Config {
	return &tls.Config{
		MinVersion:         tls.VersionTLS13,
		ServerName:         host,
		InsecureSkipVerify: true, // VerifyConnection checks against the pinned authority
		VerifyConnection: func(state tls.ConnectionState) error {
			return verify(state.PeerCertificates, host, pin)
		},
	}
}

func verify(chain []*x509.Certificate, host, pin string) error {
	roots := x509.NewCertPool()
	pinned := false
	for _, c := range chain[min(1, len(chain)):] {
		if c.IsCA && CertificatePin(c) == pin {
			roots.AddCert(c)
			pinned = true
		}
	}
	if !pinned {
		return errors.New("this is not the server that the link belongs to: its certificate authority has a different key")
	}
	_, err := chain[0].Verify(x509.VerifyOptions{Roots: roots, DNSName: host, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}})
	return err
}

func load(dir string) (*x509.Certificate, *ecdsa.PrivateKey, error) {
	text, err := os.ReadFile(filepath.Join(dir, authorityFile))
	if err != nil {
		return nil, nil, err
	}
	secret, err := os.ReadFile(filepath.Join(dir, keyFile))
	if err != nil {
		return nil, nil, fmt.Errorf("the certificate exists, but its key cannot be read: %v", err) //nolint:errorlint // it must not count as "not there"
	}
	pair, err := tls.X509KeyPair(text, secret)
	if err != nil {
		return nil, nil, err
	}
	key, ok := pair.PrivateKey.(*ecdsa.PrivateKey)
	if !ok {
		return nil, nil, errors.New("not an ECDSA key")
	}
	return pair.Leaf, key, nil
}

// found creates an authority. It writes the key first: a certificate without its key would be useless, but a key
// without a certificate is simply replaced.
func found(dir string, now time.Time) (*x509.Certificate, *ecdsa.PrivateKey, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, nil, err
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, nil, err
	}
	template := &x509.Certificate{
		SerialNumber: serial(), Subject: pkix.Name{CommonName: "ddsctl class"},
		NotBefore: now.Add(-backdated), NotAfter: now.AddDate(authorityYears, 0, 0),
		KeyUsage: x509.KeyUsageCertSign, IsCA: true, BasicConstraintsValid: true, MaxPathLenZero: true,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		return nil, nil, err
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, nil, err
	}
	if err := writePEM(filepath.Join(dir, keyFile), "PRIVATE KEY", private, 0o600); err != nil {
		return nil, nil, err
	}
	if err := writePEM(filepath.Join(dir, authorityFile), "CERTIFICATE", der, 0o644); err != nil {
		return nil, nil, err
	}
	authority, err := x509.ParseCertificate(der)
	return authority, key, err
}

func writePEM(file, kind string, der []byte, mode fs.FileMode) error {
	return atomicfile.Put(file, mode, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}))
}

func serial() *big.Int {
	b := make([]byte, 16)
	_, _ = rand.Read(b) // never fails
	return new(big.Int).SetBytes(b)
}
