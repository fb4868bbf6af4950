package protocol

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestValuesInPathsBecomePlaceholders(t *testing.T) {
	for _, path := range []string{"/", "/-/ready", "/api/v3/services", "/oauth2/stats.txt", "/pages/", "/getUserName"} {
		require.Equal(t, path, string(appendTemplate(nil, []byte(path+"?q=1#x"))))
	}
	for _, value := range []string{
		"7", "key-1", "user42", "123e4567-e89b-12d3-a456-426614174000", "deadbeefcafe", "me@example.com", "a%20b",
		"Who+was+it", "xKqPzRtWm", "a;session=b", "abcdefghijklmnopqrstuvwxyz", "\x1b[2J",
	} {
		require.Equal(t, "/a/{id}/b", string(appendTemplate(nil, []byte("/a/"+value+"/b"))), value)
	}
	require.Equal(t, "/a/b/c/d/e/f/...", string(appendTemplate(nil, []byte("/a/b/c/d/e/f/g/h"))))
}

func TestAPositionWithManyWordsBecomesAPlaceholder(t *testing.T) {
	var routes Routes
	require.Equal(t, "GET /dictionary/light/forms", routes.Template("GET /dictionary/light/forms", true))
	for i := range 1000 {
		routes.Template(fmt.Sprintf("GET /dictionary/word%d/forms", i), true)
	}
	require.Equal(t, "PUT /dictionary/{id}/forms", routes.Template("PUT /dictionary/light/forms", true))
	for _, operation := range []string{"GET /", "GET /api/items", "SET", "etcdserverpb.KV/Range"} {
		require.Equal(t, operation, routes.Template(operation, true))
	}
}

func TestRoutesAreBounded(t *testing.T) {
	var routes Routes
	for i := range 10_000 {
		routes.Template(fmt.Sprintf("GET /%d/%d/%d/%d", i%10, i/10%10, i/100%10, i/1000), true)
	}
	require.Equal(t, maxRoutes, routes.found.root.inner.size())
}

func TestManyPagesDoNotHideOtherRoutes(t *testing.T) {
	for pattern, found := range map[string]bool{"GET /page-%d": true, "GET /typo-%d": false, "GET /typo-%d/a": false} {
		var routes Routes
		routes.Template("GET /parcels/{id}", true)
		var last string
		for i := range 300 {
			last = routes.Template(fmt.Sprintf(pattern, i), found)
		}
		require.Contains(t, last, "GET /{id}")
		require.Equal(t, "GET /parcels/{id}", routes.Template("GET /parcels/{id}", true), pattern)
		require.Equal(t, "GET /parcels/{id}", routes.Template("GET /parcels/{id}", false), pattern)
		require.Equal(t, "POST /parcels", routes.Template("POST /parcels", true), pattern)
		require.Equal(t, "GET /users/{id}", routes.Template("GET /users/{id}", true), pattern)
	}
}

// The documents warn of this.
func TestAValueThatLooksLikeAWordIsShown(t *testing.T) {
	var routes Routes
	for _, path := range []string{"/users/ada.lovelace", "/invite/xK7pQm", "/files/Ada_Lovelace_payslip.pdf"} {
		require.Equal(t, "GET "+path, routes.Template(string(appendTemplate([]byte("GET "), []byte(path))), true))
	}
}
