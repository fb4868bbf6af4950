package redact_test

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/redact"
)

// The cases for whole projects are in labs/testdata/secrets.yaml.

func knowing(secrets ...string) *redact.Filter {
	var f redact.Filter
	for _, secret := range secrets {
		f.AddSecret(secret)
	}
	return &f
}

func TestSecretsThatOverlapLeaveNoRest(t *testing.T) {
	require.Equal(t, "(xxxxx)", knowing("plum-Tiger", "Tiger-4471").Values("(plum-Tiger-4471)"))
}

func TestValuesLeavesWhatOnlyLooksLikeACredential(t *testing.T) {
	f := knowing("plum-Tiger-4471")
	require.Equal(t, "token=abc xxxxx", f.Values("token=abc plum-Tiger-4471"))
	require.Equal(t, "token=xxxxx xxxxx", f.Text("token=abc plum-Tiger-4471"))
}

func TestAWriterFindsASecretThatArrivesInParts(t *testing.T) {
	const text = "a plum-Tiger-4471\n\nb plum-Tiger-4471"
	for size := 1; size <= len(text); size++ {
		var out strings.Builder
		w := redact.NewWriter(&out, knowing("plum-Tiger-4471").Values)
		for rest := text; rest != ""; rest = rest[min(size, len(rest)):] {
			_, err := io.WriteString(w, rest[:min(size, len(rest))])
			require.NoError(t, err)
		}

		require.NoError(t, w.Close())
		require.Equal(t, "a xxxxx\n\nb xxxxx", out.String())
	}
}

func TestAFilteredErrorKeepsItsCause(t *testing.T) {
	f := knowing("plum-Tiger-4471")
	err := f.Error(fmt.Errorf("send plum-Tiger-4471: %w", io.EOF))

	require.EqualError(t, err, "send xxxxx: EOF")
	require.ErrorIs(t, err, io.EOF)
	require.NoError(t, f.Error(nil))
}

func FuzzASecretIsHiddenInAnyText(f *testing.F) {
	f.Add(`{"password": "a\\`, `%zz &#x; \u12 Cookie: a=; token='`)
	f.Add("://:@ a:b@tcp(", "\xff\\\xff\\ud83dzz secret: ")
	f.Fuzz(func(t *testing.T, before, after string) {
		const secret = "plum-Tiger-4471"
		filter := knowing(secret)
		filter.AddSetting("PASSWORD", before)
		filter.AddFile(after)

		require.NotContains(t, filter.Text(before+secret+after), secret)
	})
}
