package protocol

import (
	"context"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"
)

// This file keeps the cookies of one user on the way through the steps of a workload.

// CookieJar holds cookies by the rules of a browser for paths and expiry. It ignores the attributes Domain and Secure:
// a workload stays on one server, which it often reaches without the name and the TLS that the public sees. A nil Jar
// keeps nothing.
type CookieJar struct{ kept *cookiejar.Jar }

func address(target string) *url.URL {
	path, _, _ := strings.Cut(target, "?")
	if plain, err := url.PathUnescape(path); err == nil {
		path = plain
	}
	return &url.URL{Scheme: "http", Host: "target", Path: path}
}

// Keep notes a header Set-Cookie of the response to the request for a path.
func (j *CookieJar) Keep(path, header string) {
	cookie, err := http.ParseSetCookie(strings.TrimSpace(header))
	if j == nil || err != nil {
		return
	}
	if j.kept == nil {
		j.kept, _ = cookiejar.New(nil) // cannot fail
	}
	cookie.Domain, cookie.Secure = "", false
	j.kept.SetCookies(address(path), []*http.Cookie{cookie})
}

// Header returns the header Cookie of a request for a path, or "". own is the one that the workload sets, whose
// cookies replace those with the same names.
func (j *CookieJar) Header(path, own string) string {
	if j == nil || j.kept == nil {
		return own
	}
	var pairs, names []string
	for pair := range strings.SplitSeq(own, ";") {
		if pair = strings.TrimSpace(pair); pair != "" {
			name, _, _ := strings.Cut(pair, "=")
			pairs, names = append(pairs, pair), append(names, name)
		}
	}
	for _, cookie := range j.kept.Cookies(address(path)) {
		if slices.Contains(names, cookie.Name) {
			continue
		}
		if cookie.Quoted {
			cookie.Value = `"` + cookie.Value + `"`
		}
		pairs = append(pairs, cookie.Name+"="+cookie.Value)
	}
	return strings.Join(pairs, "; ")
}

type key struct{}

// WithCookies returns the context for a request that uses a Jar.
func WithCookies(ctx context.Context, j *CookieJar) context.Context {
	return context.WithValue(ctx, key{}, j)
}

// CookiesOf returns the Jar of a context, or nil.
func CookiesOf(ctx context.Context) *CookieJar {
	j, _ := ctx.Value(key{}).(*CookieJar)
	return j
}
