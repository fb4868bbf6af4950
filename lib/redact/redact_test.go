package redact_test

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/redact"
)

// The cases for whole projects are in labs/code/labs/testdata/secrets.yaml.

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

func TestASecretThatStartsAnotherIsFoundOnItsOwn(t *testing.T) {
	f := knowing("plum-T", "plum-Tiger", "plum-Tiger-4471", "plum-Tulip")
	got := f.Values("plum-Tiger-4471 plum-Tiger-44 plum-Tu plum-T plum-")
	require.Equal(t, "xxxxx xxxxx-44 xxxxxu xxxxx plum-", got)
}

func TestAFilterGoesOnLearningAfterASearch(t *testing.T) {
	f := knowing("marigold")
	require.Equal(t, "xxxxx larkspur", f.Values("marigold larkspur"))
	f.AddSecret("larkspur")
	require.Equal(t, "xxxxx xxxxx", f.Values("marigold larkspur"))
	f.AddPublic("marigold")
	require.Equal(t, "marigold xxxxx", f.Values("marigold larkspur"))
}

func TestJoinedFiltersHideWhatEachOfThemHides(t *testing.T) {
	first, second := knowing("marigold", "postgres"), knowing("larkspur")
	first.AddPublic("postgres", "larkspur")
	second.AddPublic("marigold")

	require.Equal(t, "xxxxx xxxxx postgres", redact.Join(first, second).Values("marigold larkspur postgres"))
}

func TestOnlyNamedCredentialsCountInALargeFileOfData(t *testing.T) {
	var f redact.Filter
	keys := randomKeys(20_000)
	f.AddConfig("orders.txt", strings.Join(keys, "\n")+"\npassword=marigold")

	require.Equal(t, "xxxxx "+keys[0], f.Values("marigold "+keys[0]))
}

func TestAnErrorQuotesAProgramOnlyIfThatIsAllowed(t *testing.T) {
	quote := func(f *redact.Filter, printed string) error { return f.Quote(io.EOF, ": ", printed) }
	private, allowed := knowing("marigold"), knowing("marigold")
	allowed.AllowQuotes()

	for _, f := range []*redact.Filter{nil, {}, private, redact.Join(private, allowed)} {
		require.EqualError(t, quote(f, "hello"), "EOF "+redact.Withheld)
		require.ErrorIs(t, quote(f, "hello"), io.EOF)
		require.EqualError(t, quote(f, ""), "EOF")
	}
	require.EqualError(t, quote(allowed, "hello marigold"), "EOF: hello xxxxx")

	both := fmt.Errorf("start: %w", errors.Join(quote(private, "first marigold"), quote(private, "second")))
	require.Equal(t, "start: EOF: first xxxxx\nEOF: second", redact.Reveal(both))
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
	f.Add("an indented line:\n          ", " : : : : : \x1b[")
	f.Add("<a b=\"c\">d</a>\nkey: |\n - '''e''' # f\n", "-----BEGIN KEY-----\npassword = \"")
	f.Fuzz(func(t *testing.T, before, after string) {
		const secret = "plum-Tiger-4471"
		filter := knowing(secret)
		filter.AddSetting("PASSWORD", before)
		filter.AddFile(after)
		filter.AddConfig("app.conf", before+after)

		require.NotContains(t, filter.Text(before+secret+after), secret)
	})
}
