package protocol

import (
	"fmt"
	"net/http"
	"net/url"
)

// KindRedirect is the kind of a redirect that should be followed, but cannot be.
const KindRedirect = "redirect"

// redirected reports whether a response with this status names another address for the request.
func redirected(status int) bool {
	switch status {
	case http.StatusMovedPermanently, http.StatusFound, http.StatusSeeOther, http.StatusTemporaryRedirect, http.StatusPermanentRedirect:
		return true
	}
	return false
}

// repeats reports whether a redirect keeps the method and the body. Otherwise the next request is a GET, as in browsers
// (RFC 9110, section 15.4).
func repeats(status int, method string) bool {
	return status == http.StatusTemporaryRedirect || status == http.StatusPermanentRedirect || method == http.MethodGet || method == http.MethodHead
}

// nextAddress returns the address that a redirect names. It must be on the same server: a workload measures one.
func nextAddress(from *url.URL, location string) (*url.URL, error) {
	to, err := from.Parse(location)
	if err != nil || location == "" {
		return nil, &Failure{Kind: KindRedirect, Text: fmt.Sprintf("a redirect to %.80q", location)}
	}
	if !sameServer(to, from) {
		page := url.URL{Scheme: to.Scheme, Host: to.Host, Path: to.Path} // the query may have personal data
		return nil, &Failure{Kind: KindRedirect, Text: fmt.Sprintf("a redirect to another server: %.200s", &page)}
	}
	return to, nil
}

// origin returns the URL of the target's server with a path.
func (c Config) origin(path string) (*url.URL, error) {
	u, err := url.ParseRequestURI(path)
	if err != nil {
		return nil, fmt.Errorf("request path: %w", err)
	}
	u.Scheme, u.Host = "http", c.Target.Address()
	if c.Target.TLS {
		u.Scheme = "https"
	}
	return u, nil
}
