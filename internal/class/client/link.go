package client

import (
	"errors"
	"net/url"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Link is a link to a class: the server's address, and the data after the #.
type Link struct {
	Server string // for example https://192.0.2.1:8443
	// Token is the instructor's token, the token for joining, or a student's personal one (ID.CODE).
	Token string
	// Pin identifies the server's own certificate authority. It is "" for a server with a public certificate.
	Pin string
}

// pasted undoes what programs do to the & of a link: JSON, HTML, and the link's own form for shells.
var pasted = strings.NewReplacer(`\u0026`, "&", "&amp;", "&", "%26", "&")

// ParseLink parses a link whose parameters are separated by %26 or by &. The token may be missing.
func ParseLink(text string) (Link, error) {
	text = strings.Trim(strings.Join(strings.Fields(text), ""), `'"<>‘’“”`) // a mail program may have wrapped the line
	before, after, _ := strings.Cut(text, "#")
	u, err := url.Parse(before)
	if err != nil {
		// The error of url.Parse contains the link, including the token.
		return Link{}, errors.New("the link is not a valid URL")
	}
	if (u.Scheme != "https" && u.Scheme != "http") || u.Host == "" || u.User != nil || u.RawQuery != "" {
		return Link{}, errors.New("a link to a class starts with https:// and has only the server's address before the #")
	}
	values, err := url.ParseQuery(pasted.Replace(after))
	if err != nil {
		return Link{}, errors.New("the part of the link after the # is invalid")
	}
	return Link{Server: u.Scheme + "://" + u.Host, Token: values.Get("token"), Pin: values.Get("ca")}, nil
}

// String returns the link for a path of the server. It has no character that a shell would interpret, so it can be
// pasted without quotes. In particular, each & is written as %26. The ^ near the end is for a client that splits
// url.URL.EscapedFragment: because a URL should not contain it, the whole part after the # is encoded again, which
// restores each &. It is not the last character, because cmd.exe would then wait for another line.
func (l Link) String(path string) string {
	text := l.Server + path + "#token=" + url.QueryEscape(l.Token)
	if l.Pin != "" {
		text += "%26ca=" + url.QueryEscape(l.Pin) + "%26^_"
	}
	return text
}

var (
	tokenPattern    = lazyre.New(`^[A-Za-z0-9_-]{43}$`)
	personalPattern = lazyre.New(`^[0-9a-f]{16}\.[A-Za-z0-9_-]{22}$`)
)

// Whole returns an error if the end of the link is missing.
func (l Link) Whole() error {
	if (l.Pin == "" || tokenPattern.MatchString(l.Pin)) && (tokenPattern.MatchString(l.Token) || personalPattern.MatchString(l.Token)) {
		return nil
	}
	return hint.Wrap(errors.New("the link is not whole: a part of it is missing"), "copy the whole link again, from https:// to the end")
}

// Personal returns the ID of the student to whom a personal link belongs, or "" for other links.
func (l Link) Personal() string {
	if !personalPattern.MatchString(l.Token) {
		return ""
	}
	id, _, _ := strings.Cut(l.Token, ".")
	return id
}
