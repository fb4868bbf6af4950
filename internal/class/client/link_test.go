package client

import (
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var whole = Link{Server: "https://192.0.2.1:8443", Token: strings.Repeat("t-_", 14) + "t", Pin: strings.Repeat("P", 43)}

func TestALinkSurvivesTheWaysInWhichItIsCopied(t *testing.T) {
	old := whole.Server + "/join#token=" + whole.Token + "&ca=" + whole.Pin
	link := whole.String("/join")
	require.NotRegexp(t, `[&;|<>()$\x60"'*?\[{ ~!]`, link, "a shell must not interpret it")
	for name, text := range map[string]string{
		"new": link, "without the mark at the end": strings.TrimSuffix(link, "^_"), "without the mark, as cmd.exe passes it": strings.Replace(link, "^", "", 1), "released": old, "from JSON": strings.ReplaceAll(old, "&", `\u0026`),
		"from HTML": strings.ReplaceAll(old, "&", "&amp;"), "wrapped": link[:70] + "\r\n  " + link[70:], "in quotes": "“" + link + "”", "in brackets": "<" + link + ">\n",
	} {
		got, err := ParseLink(text)
		require.NoError(t, err, name)
		require.Equal(t, whole, got, name)
		require.NoError(t, got.Whole(), name)
	}
}

func TestALinkThatWasCutIsNamedAsSuch(t *testing.T) {
	link := strings.TrimSuffix(whole.String("/join"), "%26^_")
	require.NoError(t, whole.Whole())
	for _, cut := range []int{1, 5, 42, 60} {
		got, err := ParseLink(link[:len(link)-cut])
		require.NoError(t, err)
		require.ErrorContains(t, got.Whole(), "the link is not whole", cut)
	}
	personal := Link{Server: whole.Server, Token: "0123456789abcdef." + strings.Repeat("c", 22)}
	require.NoError(t, personal.Whole())
	require.Equal(t, "0123456789abcdef", personal.Personal())
	require.Empty(t, whole.Personal())
}

// released reads a link as a client does that splits the escaped fragment at each &.
func released(text string) (Link, error) {
	u, err := url.Parse(strings.TrimSpace(text))
	if err != nil {
		return Link{}, err
	}
	values, err := url.ParseQuery(u.EscapedFragment())
	return Link{Server: u.Scheme + "://" + u.Host, Token: values.Get("token"), Pin: values.Get("ca")}, err
}

func TestAReleasedProgramUnderstandsTheLinks(t *testing.T) {
	for _, link := range []Link{whole, {Server: "http://127.0.0.1:1", Token: whole.Token}} {
		got, err := released(link.String("/join"))
		require.NoError(t, err)
		require.Equal(t, link, got)
	}
}
