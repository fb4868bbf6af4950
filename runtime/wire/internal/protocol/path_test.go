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
	require.Equal(t, "GET /dictionary/light/forms", routes.Template("GET /dictionary/light/forms"))
	for i := range 1000 {
		routes.Template(fmt.Sprintf("GET /dictionary/word%d/forms", i))
	}
	require.Equal(t, "PUT /dictionary/{id}/forms", routes.Template("PUT /dictionary/light/forms"))
	for _, operation := range []string{"GET /", "GET /api/items", "SET", "etcdserverpb.KV/Range"} {
		require.Equal(t, operation, routes.Template(operation))
	}
}

func TestRoutesAreBounded(t *testing.T) {
	var routes Routes
	for i := range 10_000 {
		routes.Template(fmt.Sprintf("GET /%d/%d/%d/%d", i%10, i/10%10, i/100%10, i/1000))
	}
	require.Equal(t, maxRoutes, routes.root.size())
}
