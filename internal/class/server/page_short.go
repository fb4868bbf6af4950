package server

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/secret"
)

// shortLink leads a browser from the short link to the join page. For any other address, it explains the links.
func (s *Server) shortLink(w http.ResponseWriter, r *http.Request) {
	typed, isCode := secret.PlainCode(r.PathValue("code"))
	_, own, _ := strings.Cut(s.options.Code, "/")
	own, _ = secret.PlainCode(own)
	page := entrance{Class: s.live.kept().Name, Problem: "This class has no page at this address."}
	if isCode {
		if equalSecrets(typed, own) {
			_, token, _ := strings.Cut(s.options.JoinLink, "#")
			w.Header().Set("Location", "/join#"+token)
			w.WriteHeader(http.StatusSeeOther)
			return
		}
		if !s.failure.take(address(r)) {
			s.busy(w)
			return
		}
		page.Problem = "This is not the code of this class. Compare it with your instructor's, letter by letter."
	}
	s.render(w, http.StatusNotFound, "join.html", page)
}

// tlsHandshake is the first byte that a client sends on a TLS connection.
const tlsHandshake = 0x16

// redirecting is the listener of a server with TLS. A browser opens an address that is typed without https://, such
// as the short link, with plain HTTP. It gets a redirect instead of an error.
type redirecting struct{ net.Listener }

func (l redirecting) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &redirectingConn{Conn: conn}, nil
}

type redirectingConn struct {
	net.Conn
	started bool
}

// Read runs within the deadline of the TLS handshake.
func (c *redirectingConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if c.started || n == 0 {
		return n, err
	}
	c.started = true
	if p[0] == tlsHandshake {
		return n, err
	}
	text := io.MultiReader(strings.NewReader(string(p[:n])), io.LimitReader(c.Conn, maxHeaderSize))
	r, err := http.ReadRequest(bufio.NewReader(text))
	if err != nil {
		return 0, err
	}
	target := "https://" + r.Host
	if r.Method != http.MethodGet || !plainOrigin.MatchString(target) || strings.HasPrefix(r.URL.Path, "/api/") {
		return n, nil // net/http tells the client that the server needs HTTPS
	}
	redirect := http.Response{
		StatusCode: http.StatusTemporaryRedirect, ProtoMajor: 1, ProtoMinor: 1, Close: true,
		Header: http.Header{"Location": {target + r.URL.EscapedPath()}},
	}
	_ = redirect.Write(c.Conn) // the client may have disconnected
	return 0, io.EOF
}
