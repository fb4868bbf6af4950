package client

import "testing"

// FuzzParseLink checks that a parsed link, when it is printed, parses to the same link again.
func FuzzParseLink(f *testing.F) {
	for _, seed := range []string{"https://192.0.2.1:8443/join#token=abc&ca=00ff", "http://a", "https://u:p@h/#token=x", "https://[::1]:1/#token=%2B+&ca=", "https://a/#token=%zz", "://"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		link, err := ParseLink(text)
		if err != nil {
			return
		}
		again, err := ParseLink(link.String("/join"))
		if err != nil || again != link {
			t.Fatalf("%q is %+v, and written anew %+v: %v", text, link, again, err)
		}
	})
}
