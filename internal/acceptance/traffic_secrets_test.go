package acceptance

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAKeyInTheUserNameOfAURLIsSentButNotShown(t *testing.T) {
	const key = "sk_test_marigold"
	var authorized atomic.Int64
	provider := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if user, _, _ := r.BasicAuth(); user == key {
			authorized.Add(1)
		}
	}))
	defer provider.Close()
	host := strings.TrimPrefix(provider.URL, "http://")

	for _, info := range []string{key + ":", key, key + ":X"} {
		for _, format := range []string{"table", "json", "junit"} {
			page := filepath.Join(t.TempDir(), "page.html")
			authorized.Store(0)
			code, stdout, stderr := called(t.Context(), "", "traffic", "run", "http://"+info+"@"+host+"/",
				"--requests", "3", "--expect", "errors < 100%", "--html", page, "-o", format)
			html, err := os.ReadFile(page)
			require.NoError(t, err, "exit code %d: %s", code, stderr)

			assert.Positive(t, authorized.Load())
			assert.Contains(t, string(html), "http://xxxxx")
			assert.NotContains(t, stdout+stderr+string(html), key, format)
		}
	}

	for _, mistake := range []string{"http://" + key + ":@web:99999/", "http://" + key + "@web/#top"} {
		code, _, stderr := called(t.Context(), "", "traffic", "run", mistake)
		assert.NotZero(t, code)
		assert.Contains(t, stderr, "http://xxxxx")
		assert.NotContains(t, stderr, key)
	}
}
