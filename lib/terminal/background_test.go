package terminal_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/terminal"
)

func TestAReplyInTwoPartsLosesNoKeyAndAddsNone(t *testing.T) {
	const reply = "\x1b]11;rgb:ffff/ffff/ffff\a"
	const input = "a\x1b[A" + reply + "q"
	for cut := len("a\x1b[A\x1b]11;"); cut <= len(input); cut++ {
		first, rest := terminal.SplitInput(input[:cut])
		second, rest := terminal.SplitInput(rest + input[cut:])
		require.Equal(t, []string{"a", "\x1b[A", reply, "q"}, append(first, second...))
		require.Empty(t, rest)
	}

	keys, _ := terminal.SplitInput("\x1b")
	require.Equal(t, []string{"\x1b"}, keys, "Esc is a key")
}

func TestAReplySaysWhetherTheBackgroundIsLight(t *testing.T) {
	for sequence, want := range map[string][2]bool{
		"\x1b]11;rgb:ffff/ffff/ffff\a":     {true, true},
		"\x1b]11;rgb:fdfd/f6f6/e3e3\x1b\\": {true, true},
		"\x1b]11;rgb:0000/2b2b/3636\a":     {false, true},
		"\x1b]11;?\a":                      {false, true},
		"\x1b[A":                           {false, false},
	} {
		isLight, isReply := terminal.IsLightReply(sequence)
		require.Equal(t, want, [2]bool{isLight, isReply}, "%q", sequence)
	}
}
