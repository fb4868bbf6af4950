package protocol

import (
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"strings"
)

// requested is the request that a response answers, after its redirects.
type requested struct {
	config *Config
	host   string // of the Host header
	path   string // with the query
}

// Resolve returns the path and query for an address in the response, such as its Location. The address can be relative
// to the request. It returns an error if the address is not on the target's server. The request must have set Keep.
func (r *Response) Resolve(address string) (string, error) {
	if r.to.config == nil {
		return "", errors.New("the response does not know its request")
	}
	from, err := r.to.config.origin(r.to.path)
	if err != nil {
		return "", err
	}
	to, err := from.Parse(address)
	if err != nil || address == "" {
		return "", errors.New("it is not an address")
	}
	// A server builds addresses from the Host header, which a workload can set.
	if !sameServer(to, from) && !sameServer(to, &url.URL{Scheme: from.Scheme, Host: r.to.host}) {
		server := url.URL{Scheme: to.Scheme, Host: to.Host}
		return "", fmt.Errorf("it leads to another server, %.200s, and a workload stays on its target", server.String())
	}
	return requestTarget(to), nil
}

// sameServer reports whether two URLs have the same scheme, host and port.
func sameServer(a, b *url.URL) bool {
	return a.Scheme == b.Scheme && strings.EqualFold(a.Hostname(), b.Hostname()) && portOf(a) == portOf(b)
}

func portOf(u *url.URL) string {
	if port := u.Port(); port != "" {
		return port
	}
	return strconv.Itoa(map[string]int{"http": 80, "https": 443}[u.Scheme])
}

// requestTarget returns the path and query of a URL for a request line. net/url does not escape the query.
func requestTarget(u *url.URL) string {
	var text strings.Builder
	for _, c := range []byte(u.RequestURI()) {
		if c <= ' ' || c > '~' {
			fmt.Fprintf(&text, "%%%02X", c)
		} else {
			text.WriteByte(c)
		}
	}
	return text.String()
}
