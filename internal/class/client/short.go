package client

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/lib/hint"
)

const defaultPort = "8443"

// ShortLink returns the short form of the link for joining, which people can type: 192.0.2.1:8443/7KQ2M-9XWTP. It
// always has the port, because browsers and ddsctl assume different ones.
func ShortLink(server, code string) string {
	scheme, host, _ := strings.Cut(server, "://")
	if _, _, err := net.SplitHostPort(host); err != nil {
		host += map[string]string{"http": ":80", "https": ":443"}[scheme]
	}
	return host + "/" + code
}

// splitShort returns the parts of a short link. ok is false for anything else.
func splitShort(text string) (host, code string, ok bool) {
	host, typed, found := strings.Cut(strings.TrimSpace(text), "/")
	code, ok = secret.PlainCode(typed)
	if !found || !ok || host == "" || strings.ContainsAny(host, "@?#%\\ ") {
		return "", "", false
	}
	if _, _, err := net.SplitHostPort(host); err != nil {
		host = net.JoinHostPort(strings.Trim(host, "[]"), defaultPort)
	}
	return host, code, true
}

// Short reports whether a text is a short link.
func Short(text string) bool {
	_, _, ok := splitShort(text)
	return ok
}

// Resolve returns the link that a person has given: a whole link, or a short one. For a short one, it asks the server
// for the whole link. The response is encrypted with the code, so it does not matter that the server is not known yet.
func Resolve(ctx context.Context, text string) (Link, error) {
	host, code, ok := splitShort(text)
	if !ok {
		return ParseLink(text)
	}
	ctx, cancel := context.WithTimeout(ctx, answerTimeout)
	defer cancel()
	transport := &http.Transport{Proxy: http.ProxyFromEnvironment, TLSHandshakeTimeout: connectTimeout,
		// This server's response can only be decrypted with the code.
		TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS12, InsecureSkipVerify: true}}
	defer transport.CloseIdleConnections()
	web := &http.Client{Transport: transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	sealed, err := box(ctx, web, "https://"+host)
	if err != nil && strings.Contains(err.Error(), "HTTP response to HTTPS client") {
		sealed, err = box(ctx, web, "http://"+host)
	}
	if err != nil {
		return Link{}, fmt.Errorf("reach the class at %s: %w", host, err)
	}
	whole, err := secret.Unseal(code, sealed)
	if errors.Is(err, secret.ErrCode) {
		return Link{}, hint.Wrap(errors.New("the code is not the one of this class"), "compare it with your instructor's, letter by letter")
	}
	if err != nil {
		return Link{}, err
	}
	return ParseLink(string(whole))
}

func box(ctx context.Context, web *http.Client, server string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, server+"/api/code", nil)
	if err != nil {
		return nil, err
	}
	answer, err := web.Do(request)
	if err != nil {
		return nil, errors.Unwrap(err)
	}
	defer func() { _ = answer.Body.Close() }()
	if answer.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("it has no short code (%s); ask your instructor for the link", answer.Status)
	}
	var boxed class.Boxed
	if err := json.NewDecoder(io.LimitReader(answer.Body, maxErrorSize)).Decode(&boxed); err != nil {
		return nil, fmt.Errorf("read the response: %w", err)
	}
	return boxed.Box, nil
}
