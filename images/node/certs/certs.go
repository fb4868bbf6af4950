// Package certs is a lab's own certificate authority. It creates the authority once, and issues any number of server
// certificates.
//
//	leaf, err := certs.Issue("/data", certs.Options{Hosts: []string{"shop"}, Valid: 24 * time.Hour})
//
// The keys are generated inside the lab and never leave it. README.md describes its interface.
package certs

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

// The files in the folder.
const (
	CAFile     = "ca.pem"         // the authority's certificate, which clients trust
	CAKeyFile  = "ca-key.pem"     // its key, readable only by the owner
	CertFile   = "server.pem"     // the server's certificate
	KeyFile    = "server-key.pem" // its key, readable by the owner and the group
	TicketFile = "ticket.key"     // the key for TLS session tickets, readable by the owner and the group
	serialBits = 64
	// ticketBytes is the size that nginx expects for AES-256: a name of 16 bytes, and keys of 32 bytes each for HMAC
	// and AES.
	ticketBytes = 80
	// The authority is valid longer than any lab runs.
	caValid = 10 * 365 * 24 * time.Hour
	// Clocks of machines differ, so a certificate is already valid a little earlier.
	skew = 5 * time.Minute
	// expiredLife is how long an expired certificate was valid.
	expiredLife = 24 * time.Hour
)

// Options describes the certificate to issue.
type Options struct {
	// Hosts are the host names and addresses that the certificate is for; at least one is required.
	Hosts []string
	// Valid is how long the certificate is valid from now on. If it is negative, the certificate expired that long ago.
	Valid time.Duration
	// Now is the current time; zero means the system clock.
	Now time.Time
}

// Issue creates a server certificate in the folder dir, and first the authority if it does not exist yet. Each file is
// replaced atomically, so a server never reads a partial one. A server that reloads its certificate only after Issue
// returns gets a matching pair.
func Issue(dir string, options Options) (*x509.Certificate, error) {
	if len(options.Hosts) == 0 {
		return nil, errors.New("issue a certificate: no host is given")
	}
	if options.Valid == 0 {
		return nil, errors.New("issue a certificate: its validity must not be 0")
	}
	if options.Now.IsZero() {
		options.Now = time.Now()
	}
	ca, caKey, err := authority(dir, options.Now)
	if err != nil {
		return nil, err
	}
	template := &x509.Certificate{
		Subject:     pkix.Name{CommonName: options.Hosts[0]},
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		NotBefore:   options.Now.Add(-skew),
		NotAfter:    options.Now.Add(options.Valid),
	}
	if options.Valid < 0 {
		template.NotBefore = template.NotAfter.Add(-expiredLife)
	}
	for _, host := range options.Hosts {
		if ip := net.ParseIP(host); ip != nil {
			template.IPAddresses = append(template.IPAddresses, ip)
		} else {
			template.DNSNames = append(template.DNSNames, host)
		}
	}
	leaf, key, err := sign(template, ca, caKey)
	if err != nil {
		return nil, fmt.Errorf("issue a certificate for %s: %w", options.Hosts[0], err)
	}
	if err := writePEM(dir, KeyFile, 0o640, key); err != nil {
		return nil, err
	}
	return leaf, writePEM(dir, CertFile, 0o644, &pem.Block{Type: "CERTIFICATE", Bytes: leaf.Raw})
}

// IssueTicketKey creates a new key for TLS session tickets. Servers that share it accept each other's tickets. Anyone
// who has the key can decrypt the sessions that were resumed with them.
func IssueTicketKey(dir string) error {
	secret := make([]byte, ticketBytes)
	if _, err := rand.Read(secret); err != nil {
		return err
	}
	return atomicfile.Write(filepath.Join(dir, TicketFile), 0o640, func(w io.Writer) error {
		_, err := w.Write(secret)
		return err
	})
}

// EnsureTicketKey calls IssueTicketKey if the folder has no ticket key yet.
func EnsureTicketKey(dir string) error {
	_, err := os.Stat(filepath.Join(dir, TicketFile))
	if errors.Is(err, fs.ErrNotExist) {
		return IssueTicketKey(dir)
	}
	return err
}

// Read returns the certificate in the folder, and reports whether it is valid at the time now and signed by the
// folder's authority.
func Read(dir string, now time.Time) (leaf *x509.Certificate, trust error, err error) {
	leaf, err = readCert(filepath.Join(dir, CertFile))
	if err != nil {
		return nil, nil, err
	}
	ca, err := readCert(filepath.Join(dir, CAFile))
	if err != nil {
		return nil, nil, err
	}
	roots := x509.NewCertPool()
	roots.AddCert(ca)
	_, trust = leaf.Verify(x509.VerifyOptions{Roots: roots, CurrentTime: now})
	return leaf, trust, nil
}

// authority reads the folder's authority, or creates it.
func authority(dir string, now time.Time) (*x509.Certificate, crypto.Signer, error) {
	cert, err := readCert(filepath.Join(dir, CAFile))
	if errors.Is(err, fs.ErrNotExist) {
		return newAuthority(dir, now)
	}
	if err != nil {
		return nil, nil, err
	}
	block, err := readBlock(filepath.Join(dir, CAKeyFile))
	if err != nil {
		return nil, nil, err
	}
	parsed, err := x509.ParsePKCS8PrivateKey(block.Bytes)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", CAKeyFile, err)
	}
	key, ok := parsed.(crypto.Signer)
	if !ok {
		return nil, nil, fmt.Errorf("%s contains a %T, which cannot sign", CAKeyFile, parsed)
	}
	return cert, key, nil
}

func newAuthority(dir string, now time.Time) (*x509.Certificate, crypto.Signer, error) {
	template := &x509.Certificate{
		Subject:               pkix.Name{CommonName: "lab authority"},
		NotBefore:             now.Add(-skew - expiredLife), // so that it also covers certificates that expired before it was created
		NotAfter:              now.Add(caValid),
		IsCA:                  true,
		BasicConstraintsValid: true,
		MaxPathLenZero:        true,
		KeyUsage:              x509.KeyUsageCertSign | x509.KeyUsageCRLSign,
	}
	cert, block, err := sign(template, nil, nil)
	if err != nil {
		return nil, nil, fmt.Errorf("create the authority: %w", err)
	}
	if err := writePEM(dir, CAKeyFile, 0o600, block); err != nil {
		return nil, nil, err
	}
	if err := writePEM(dir, CAFile, 0o644, &pem.Block{Type: "CERTIFICATE", Bytes: cert.Raw}); err != nil {
		return nil, nil, err
	}
	return authority(dir, now)
}

// sign creates a key and its certificate, signed by ca, or self-signed if ca is nil.
func sign(template, ca *x509.Certificate, caKey crypto.Signer) (*x509.Certificate, *pem.Block, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, nil, err
	}
	if template.SerialNumber, err = rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), serialBits)); err != nil {
		return nil, nil, err
	}
	if ca == nil {
		ca, caKey = template, key
	}
	der, err := x509.CreateCertificate(rand.Reader, template, ca, key.Public(), caKey)
	if err != nil {
		return nil, nil, err
	}
	cert, err := x509.ParseCertificate(der)
	if err != nil {
		return nil, nil, err
	}
	secret, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, nil, err
	}
	return cert, &pem.Block{Type: "PRIVATE KEY", Bytes: secret}, nil
}

func readCert(name string) (*x509.Certificate, error) {
	block, err := readBlock(name)
	if err != nil {
		return nil, err
	}
	cert, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return cert, nil
}

func readBlock(name string) (*pem.Block, error) {
	text, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	block, _ := pem.Decode(text)
	if block == nil {
		return nil, fmt.Errorf("%s: it contains no PEM block", name)
	}
	return block, nil
}

func writePEM(dir, name string, mode fs.FileMode, block *pem.Block) error {
	return atomicfile.Write(filepath.Join(dir, name), mode, func(w io.Writer) error { return pem.Encode(w, block) })
}
