package format_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

func TestRoutesAreChecked(t *testing.T) {
	decode := func(route string) (*format.Lab, error) {
		lab, err := format.Decode("lab.yaml", []byte("{version: 1, title: t, routes: ["+route+"]}"))
		if err != nil {
			return nil, err
		}
		return lab, lab.CheckNames(services())
	}
	lab, err := decode("{to: proxy, operation: /a, waits: true, limit: 1m, expect_status: [503, 08006, OOM]}")
	require.NoError(t, err)
	require.Equal(t, []format.RouteStatus{"503", "08006", "OOM"}, lab.Routes[0].ExpectStatus)

	for route, want := range map[string]string{
		"{waits: true}":                                "operation",
		"{operation: /a}":                              "needs waits: true or expect_status",
		"{operation: /a, limit: 1m}":                   "add waits: true",
		"{operation: '/a?b', waits: true}":             "no query string",
		"{operation: /a, expect_status: ['500, 503']}": "is not one status",
		"{to: prxy, operation: /a, waits: true}":       `did you mean "proxy"?`,
	} {
		_, err := decode(route)
		require.ErrorContains(t, err, want, route)
	}
}
