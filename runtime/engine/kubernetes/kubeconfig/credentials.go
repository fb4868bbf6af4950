package kubeconfig

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"strings"
	"sync/atomic"
	"time"
)

// rereadInterval is how long credentials from files are cached. Other programs rotate such files.
const rereadInterval = time.Minute

// credentials identify a user for a limited time. The JSON keys are those of a credential plugin's output.
type credentials struct {
	Token       string    `json:"token"`
	Certificate string    `json:"clientCertificateData"` // PEM
	Key         string    `json:"clientKeyData"`         // PEM
	Expiry      time.Time `json:"expirationTimestamp"`   // zero means never

	rejected atomic.Bool
}

func (c *credentials) valid() bool {
	return c != nil && !c.rejected.Load() && (c.Expiry.IsZero() || time.Now().Before(c.Expiry))
}

// authenticate returns valid credentials, and a transport that presents their certificate.
func (c *Cluster) authenticate() (*credentials, *http.Transport, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.current.valid() {
		return c.current, c.transport, nil
	}
	next, err := c.user.stored()
	if err == nil && c.user.Exec != nil && next.Token == "" && next.Certificate == "" && c.user.Username == "" {
		next, err = c.user.Exec.run(c.server)
	}
	if err != nil {
		return nil, nil, err
	}
	if c.current == nil || next.Certificate != c.current.Certificate {
		if err := c.replaceTransport(next); err != nil {
			return nil, nil, err
		}
	}
	c.current = next
	return next, c.transport, nil
}

// replaceTransport makes later requests use new connections, because a connection keeps its first certificate.
func (c *Cluster) replaceTransport(next *credentials) error {
	transport, err := c.server.newTransport()
	if err != nil {
		return err
	}
	if next.Certificate != "" {
		pair, err := tls.X509KeyPair([]byte(next.Certificate), []byte(next.Key))
		if err != nil {
			return fmt.Errorf("client certificate: %w", err)
		}
		// Unlike the field Certificates, this also presents a certificate whose issuer the server does not list.
		transport.TLSClientConfig.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &pair, nil }
	}
	transport.CloseIdleConnections() // its first use adds HTTP/2 to the TLS settings, which Send's callers read concurrently
	c.transport.CloseIdleConnections()
	c.transport = transport
	return nil
}

// stored returns the credentials in the kubeconfig and in the files that it refers to.
func (u *user) stored() (*credentials, error) {
	c := &credentials{Token: u.Token, Expiry: time.Now().Add(rereadInterval)}
	if u.TokenFile != "" {
		text, err := os.ReadFile(u.TokenFile)
		if err != nil && u.Token == "" {
			return nil, fmt.Errorf("tokenFile: %w", err)
		}
		if token := strings.TrimSpace(string(text)); token != "" {
			c.Token = token
		}
	}
	certificate, err := inlineOrFile(u.Certificate, u.CertificateFile)
	if err != nil {
		return nil, fmt.Errorf("client-certificate: %w", err)
	}
	if len(certificate) == 0 {
		return c, nil
	}
	key, err := inlineOrFile(u.Key, u.KeyFile)
	if err != nil {
		return nil, fmt.Errorf("client-key: %w", err)
	}
	c.Certificate, c.Key = string(certificate), string(key)
	return c, nil
}

// identify sets the headers for authentication and impersonation.
func (u *user) identify(request *http.Request, token string) {
	header := request.Header
	if token != "" {
		header.Set("Authorization", "Bearer "+token)
	} else if u.Username != "" {
		request.SetBasicAuth(u.Username, u.Password)
	}
	if u.As != "" {
		header.Set("Impersonate-User", u.As)
	}
	if u.AsUID != "" {
		header.Set("Impersonate-Uid", u.AsUID)
	}
	for _, group := range u.AsGroups {
		header.Add("Impersonate-Group", group)
	}
	for key, values := range u.AsExtra {
		for _, value := range values {
			header.Add("Impersonate-Extra-"+strings.ReplaceAll(url.QueryEscape(key), "+", "%20"), value)
		}
	}
}
