package reqkind

import "testing"

func TestAPatternSelectsItsOperations(t *testing.T) {
	for _, c := range []struct{ pattern, selected, other string }{
		{"POST /orders/*", "POST /orders/{id}/refund", "POST /orders"},
		{"post /orders/{id}", "POST /orders/17", "POST /orders/17/refund"},
		{"GET /{*}", "GET /{id}", "GET /a/b"},
		{"GET /a/...", "GET /a/b/c", "GET /b/c"},
		{"GET /Page", "GET /Page", "GET /page"},
		{"/search", "POST /search", "GET /old/search"},
		{"xr*", "XREADGROUP", "XADD"},
		{"?SET", "HSET", "SET"},
		{"GET /v[1-3]", "GET /v2", "GET /v4"},
		{"GET /v[^1]", "GET /v2", "GET /v1"},
		{"GET /a[0]", "GET /a[0]", "GET /a[1]"},
		{`GET /a[][z-a]\(.`, `GET /a[][z-a]\(.`, `GET /a[][z-a]\(x`},
	} {
		if p := CompileGlob(c.pattern); !p.Matches(c.selected) || p.Matches(c.other) {
			t.Errorf("%q must match %q, but not %q", c.pattern, c.selected, c.other)
		}
	}
}
