package lifecycle_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine/fake"
)

func TestTheErrorOfAStartQuotesALogWithoutSecrets(t *testing.T) {
	e := fake.New(fake.Options{Program: func(_ context.Context, p fake.Process) int {
		fmt.Fprintln(p.Stderr, "cannot log in with plum-Tiger-4471 on port 8000")
		return 1
	}})
	t.Cleanup(func() { require.NoError(t, e.Close()) })

	_, err := newLife(t, e, t.TempDir()).up(t, `
services:
  web:
    image: sandbox
    environment: {DB_PASSWORD: plum-Tiger-4471, PORT: "8000"}
  front:
    image: sandbox
    depends_on: {web: {condition: service_completed_successfully}}
`)
	require.ErrorContains(t, err, "cannot log in with xxxxx on port 8000")
	require.NotContains(t, err.Error(), "Tiger")
}
