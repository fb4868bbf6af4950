package secret

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAShortCodeOpensItsBoxAndNoOther(t *testing.T) {
	token := Token()
	code := Code(token)
	require.Len(t, code, codeLetters+1)
	require.Equal(t, code, Code(token))
	require.NotEqual(t, code, Code(Token()))
	box, err := Seal(code, []byte("the link"))
	require.NoError(t, err)
	require.NotContains(t, string(box), "the link")
	for _, typed := range []string{code, strings.ToLower(code), strings.ReplaceAll(code, "-", " "), strings.NewReplacer("-", "", "0", "o", "1", "l").Replace(code)} {
		text, err := Unseal(typed, box)
		require.NoError(t, err, typed)
		require.Equal(t, "the link", string(text))
	}
	box[len(box)-1] ^= 1
	for _, wrong := range []string{code, Code(Token()), "", code + "7", "UUUUU-UUUUU"} {
		_, err := Unseal(wrong, box)
		require.ErrorIs(t, err, ErrCode, wrong)
	}
	_, err = Unseal(code, []byte("short"))
	require.ErrorIs(t, err, ErrCode)
}

func TestADerivedTokenBelongsToOneKeyAndPurpose(t *testing.T) {
	a := Derive([]byte("key"), "a")
	require.Len(t, a, 22)
	require.Equal(t, a, Derive([]byte("key"), "a"))
	require.NotEqual(t, a, Derive([]byte("key"), "b"))
	require.NotEqual(t, a, Derive([]byte("other"), "a"))
}
