// Package kubeconfig finds a cluster and authenticates to it as kubectl does. It supports client certificates, tokens,
// passwords, credential plugins, impersonation, proxies and a Pod's service account.
//
// client-go would do this too, but is too large for the program (docs/dependencies.md). The tests compare the two.
package kubeconfig

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os"
	"strings"
	"sync"
	"time"
)

// Cluster sends authenticated requests to a cluster's API. It is safe for concurrent use.
type Cluster struct {
	Context string   // the name in the kubeconfig; empty for a Pod's own cluster
	URL     *url.URL // may have a path, which is a prefix for all requests

	server server
	user   user

	mu        sync.Mutex
	current   *credentials    // nil before the first request
	transport *http.Transport // presents the certificate of current
}

// Load returns the cluster of a context, or of the current context if the name is empty. It does not connect, and
// runs no credential plugin yet.
func Load(context string) (*Cluster, error) {
	files := paths()
	all, err := merge(files)
	if err != nil {
		return nil, err
	}
	context = cmp.Or(context, all.CurrentContext)
	selected, found := find(all.Contexts, context)
	if !found && context != "" {
		return nil, fmt.Errorf("context %q does not exist", context)
	}
	cluster, _ := find(all.Clusters, selected.Context.Cluster)
	account, _ := find(all.Users, selected.Context.User)
	if cluster.Cluster.Server != "" {
		return newCluster(context, cluster.Cluster, account.User)
	}
	if s, u, ok := ownPod(); ok {
		return newCluster(context, s, u)
	}
	if found {
		return nil, fmt.Errorf("cluster %q of context %q has no server", selected.Context.Cluster, context)
	}
	return nil, fmt.Errorf("no current context in %s", cmp.Or(strings.Join(files, string(os.PathListSeparator)), "~/.kube/config"))
}

func newCluster(context string, s server, u user) (*Cluster, error) {
	address := s.Server
	if !strings.Contains(address, "://") {
		address = "http://" + address
	}
	base, err := url.Parse(address)
	if err != nil {
		return nil, fmt.Errorf("server: %w", err)
	}
	if base.Scheme != "https" { // credentials are never sent unencrypted
		u = user{As: u.As, AsUID: u.AsUID, AsGroups: u.AsGroups, AsExtra: u.AsExtra}
	}
	if u.AuthProvider != nil {
		return nil, fmt.Errorf("auth-provider %q is not supported; use a credential plugin (exec) instead", u.AuthProvider.Name)
	}
	if u.As == "" && (u.AsUID != "" || len(u.AsGroups)+len(u.AsExtra) > 0) {
		return nil, errors.New("as-uid, as-groups and as-user-extra need the name of a user (as)")
	}
	if s.Authority, err = inlineOrFile(s.Authority, s.AuthorityFile); err != nil {
		return nil, fmt.Errorf("certificate-authority: %w", err)
	}
	transport, err := s.newTransport()
	if err != nil {
		return nil, err
	}
	return &Cluster{Context: context, URL: base, server: s, user: u, transport: transport}, nil
}

// newTransport returns a transport without a client certificate.
func (e endpoint) newTransport() (*http.Transport, error) {
	t := &http.Transport{
		Proxy:               http.ProxyFromEnvironment,
		DialContext:         (&net.Dialer{Timeout: 30 * time.Second}).DialContext,
		TLSClientConfig:     &tls.Config{ServerName: e.ServerName, InsecureSkipVerify: e.Insecure},
		TLSHandshakeTimeout: 10 * time.Second,
		IdleConnTimeout:     90 * time.Second,
		MaxIdleConnsPerHost: 25,
		DisableCompression:  e.DisableCompression,
		ForceAttemptHTTP2:   os.Getenv("DISABLE_HTTP2") == "",
		HTTP2:               &http.HTTP2Config{SendPingTimeout: 30 * time.Second}, // ends a watch on a dead connection
	}
	if len(e.Authority) > 0 {
		if e.Insecure {
			return nil, errors.New("certificate-authority and insecure-skip-tls-verify cannot be used together")
		}
		t.TLSClientConfig.RootCAs = x509.NewCertPool()
		if !t.TLSClientConfig.RootCAs.AppendCertsFromPEM(e.Authority) {
			return nil, errors.New("certificate-authority contains no PEM certificate")
		}
	}
	if e.Proxy != "" {
		proxy, err := url.Parse(e.Proxy)
		if err != nil || proxy.Host == "" {
			return nil, errors.New("proxy-url is not a URL such as http://proxy:3128") // the value may contain a password
		}
		t.Proxy = http.ProxyURL(proxy)
	}
	return t, nil
}

// RoundTrip sends a request with the user's credentials.
func (c *Cluster) RoundTrip(request *http.Request) (*http.Response, error) {
	return c.Send(request, (*http.Transport).RoundTrip)
}

// Send is like RoundTrip, but lets the caller send the authenticated request, for example to open a WebSocket. The
// transport has the settings for TLS and the proxy, and must not be changed.
func (c *Cluster) Send(request *http.Request, send func(*http.Transport, *http.Request) (*http.Response, error)) (*http.Response, error) {
	used, transport, err := c.authenticate()
	if err != nil {
		if request.Body != nil {
			_ = request.Body.Close()
		}
		return nil, fmt.Errorf("get credentials: %w", err)
	}
	request = request.Clone(request.Context())
	request.Header.Set("User-Agent", "ddsctl")
	if request.URL.Scheme == c.URL.Scheme && request.URL.Host == c.URL.Host { // not after a redirect to another server
		c.user.identify(request, used.Token)
	}
	response, err := send(transport, request)
	if response != nil && response.StatusCode == http.StatusUnauthorized {
		used.rejected.Store(true)
	}
	return response, err
}

// CloseIdleConnections closes the connections that no request uses.
func (c *Cluster) CloseIdleConnections() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.transport.CloseIdleConnections()
}
