package web

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheProjectorAnswersOnlyToItsOwnName(t *testing.T) {
	page := Projector(func(bool) string { return "" })
	for host, want := range map[string]int{"127.0.0.1:1": http.StatusOK, "other.test:1": http.StatusForbidden} {
		response := httptest.NewRecorder()
		page.ServeHTTP(response, httptest.NewRequest("GET", "http://"+host+"/screen", nil))
		assert.Equal(t, want, response.Code, host)
	}
}

func TestALabCannotRunScriptsOnPhones(t *testing.T) {
	html := markup("*a* <script>1</script> [b](javascript:1)")
	assert.Contains(t, html, "<em>a</em>")
	assert.NotContains(t, html, "script")
}
