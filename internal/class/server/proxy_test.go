package server

import (
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// behindProxy serves a class without TLS behind a proxy that does what nginx does by default: it passes its own name of
// the server on instead of the browser's. If hold is set, it also holds each response back until it is complete.
func behindProxy(t *testing.T, host string, secure, hold bool) (*room, string, *http.Client) {
	t.Helper()
	front := httptest.NewUnstartedServer(nil)
	_, port, _ := strings.Cut(front.Listener.Addr().String(), ":")
	scheme := "http://"
	if secure {
		scheme = "https://"
	}
	base := scheme + host + ":" + port
	r := serve(t, func(o *Options) { o.Certificate, o.URLs = nil, []string{base} })
	behind, err := url.Parse(r.link.Server)
	require.NoError(t, err)
	front.Config.Handler = &httputil.ReverseProxy{
		Rewrite: func(p *httputil.ProxyRequest) { p.SetURL(behind) },
		ModifyResponse: func(answer *http.Response) error {
			if !hold {
				return nil
			}
			text, err := io.ReadAll(answer.Body)
			answer.Body = io.NopCloser(strings.NewReader(string(text)))
			return err
		},
		ErrorLog: log.New(io.Discard, "", 0), // the browser ends its connections at will
	}
	if secure {
		front.StartTLS()
	} else {
		front.Start()
	}
	t.Cleanup(func() {
		front.CloseClientConnections()
		front.Close()
	})
	return r, base, front.Client()
}

func TestTheInstructorLogsInBehindAProxy(t *testing.T) {
	r, base, trusting := behindProxy(t, "127.0.0.1", true, false)
	web := r.browser()
	web.Transport = trusting.Transport
	login := func(origin string) *http.Response {
		ask, err := http.NewRequestWithContext(t.Context(), http.MethodPost, base+"/login", strings.NewReader(url.Values{"token": {r.tokens.Instructor}}.Encode()))
		require.NoError(t, err)
		ask.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		ask.Header.Set("Origin", origin)
		answer, err := web.Do(ask)
		require.NoError(t, err)
		require.NoError(t, answer.Body.Close())
		return answer
	}
	require.Equal(t, http.StatusForbidden, login("https://elsewhere.example").StatusCode)
	answer := login(base)
	require.Equal(t, http.StatusSeeOther, answer.StatusCode)
	require.Contains(t, answer.Header.Get("Set-Cookie"), "__Host-class=")
	require.Contains(t, answer.Header.Get("Set-Cookie"), "Secure")
}

func TestThePageUpdatesItselfAlthoughAProxyHoldsResponsesBack(t *testing.T) {
	// Browsers send less about the origin of a form if the address is neither HTTPS nor this machine.
	r, base, _ := behindProxy(t, "class.test", false, true)
	b := openBrowser(t)
	b.open(base+"/#token="+r.tokens.Instructor, `document.querySelector("#state")?.dataset.live`, "yes")
	b.value(`window.stays = "yes"`)
	r.join("Ada")
	b.until(`document.querySelector("#roster tbody th a")?.textContent`, "Ada")
	require.Equal(t, "yes", b.value("window.stays"))
}
