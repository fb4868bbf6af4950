// Package fetch requests a single page over HTTP or HTTPS. It is a small client for containers whose image has no
// other.
//
//	page, err := fetch.Get(ctx, "https://shop:8443/", fetch.Options{CAFile: "/volumes/tls/ca.pem"})
//
// README.md describes its interface.
package fetch

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"strings"
	"time"
)

// maxPage limits how many bytes of a page are read.
const maxPage = 16 << 20

// Options configures the request. The zero value is a GET request that trusts the system's certificate authorities.
type Options struct {
	Method  string // "" means GET
	Body    string
	Headers []string // NAME: VALUE
	// CAFile contains the certificates of the authorities to trust instead of the system's.
	CAFile string
	// ServerName is the name that the certificate must be valid for, if it is not the host of the URL. It makes it
	// possible to reach one specific server out of several that share a name.
	ServerName string
	// Insecure accepts any certificate.
	Insecure bool
	// Timeout limits the whole request; 0 means 10 seconds.
	Timeout time.Duration
}

// Page is the response to a request.
type Page struct {
	Code   int
	Status string // for example 200 OK
	Header http.Header
	Body   []byte
	// Certificate is the server's certificate; nil without TLS.
	Certificate *x509.Certificate
}

// Get requests the page at the URL, on a new connection. It returns responses of any status without an error, including
// redirects, which it does not follow.
func Get(ctx context.Context, url string, options Options) (Page, error) {
	if options.Timeout <= 0 {
		options.Timeout = 10 * time.Second
	}
	if options.Method == "" {
		options.Method = http.MethodGet
	}
	ctx, cancel := context.WithTimeout(ctx, options.Timeout)
	defer cancel()
	config := &tls.Config{ServerName: options.ServerName, InsecureSkipVerify: options.Insecure}
	if options.CAFile != "" {
		text, err := os.ReadFile(options.CAFile)
		if err != nil {
			return Page{}, err
		}
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(text) {
			return Page{}, fmt.Errorf("%s contains no PEM certificate", options.CAFile)
		}
	}
	request, err := http.NewRequestWithContext(ctx, options.Method, url, bytes.NewReader([]byte(options.Body)))
	if err != nil {
		return Page{}, err
	}
	for _, line := range options.Headers {
		name, value, ok := strings.Cut(line, ":")
		if !ok {
			return Page{}, fmt.Errorf("header %q: it must have the form NAME: VALUE", line)
		}
		request.Header.Add(strings.TrimSpace(name), strings.TrimSpace(value))
	}
	client := &http.Client{Transport: &http.Transport{TLSClientConfig: config, DisableKeepAlives: true, Proxy: nil},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	answer, err := client.Do(request)
	if err != nil {
		return Page{}, err
	}
	defer func() { _ = answer.Body.Close() }()
	page := Page{Code: answer.StatusCode, Status: answer.Status, Header: answer.Header}
	if answer.TLS != nil && len(answer.TLS.PeerCertificates) > 0 {
		page.Certificate = answer.TLS.PeerCertificates[0]
	}
	if page.Body, err = io.ReadAll(io.LimitReader(answer.Body, maxPage)); err != nil {
		return page, fmt.Errorf("read the response of %s: %w", url, err)
	}
	return page, nil
}

// The pause between two attempts of Until, and the time limit of a single attempt.
const (
	pause   = 200 * time.Millisecond
	attempt = 2 * time.Second
)

// Until repeats the request until the body of the response matches, for at most the timeout in the options.
func Until(ctx context.Context, url string, options Options, match *regexp.Regexp) (Page, error) {
	if options.Timeout <= 0 {
		options.Timeout = 10 * time.Second
	}
	ctx, cancel := context.WithTimeout(ctx, options.Timeout)
	defer cancel()
	options.Timeout = min(options.Timeout, attempt)
	again := time.NewTicker(pause)
	defer again.Stop()
	var last error
	for {
		page, err := Get(ctx, url, options)
		if err == nil && page.Code < http.StatusBadRequest && match.Match(page.Body) {
			return page, nil
		}
		if err == nil {
			last = fmt.Errorf("it returned %s with the body: %.200s", page.Status, page.Body)
		} else if last == nil || ctx.Err() == nil { // an attempt that was cut short says nothing about the page
			last = err
		}
		select {
		case <-again.C:
		case <-ctx.Done():
			return page, fmt.Errorf("%s did not have the expected content in time: %w", url, last)
		}
	}
}
