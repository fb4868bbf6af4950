package terminal

import (
	"image/color"
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// This file reads the terminal's reply to ansi.RequestBackgroundColor. The reply arrives among the keys, at any time or
// never. Only a program that reads all keys anyway can therefore ask, and it must not wait.

const backgroundReply = "\x1b]11;"

// IsLightReply reports whether a sequence says that the background is light. isReply is false for a key.
func IsLightReply(sequence string) (isLight, isReply bool) {
	value, isReply := strings.CutPrefix(sequence, backgroundReply)
	if !isReply {
		return false, false
	}

	background := ansi.XParseColor(strings.TrimRight(value, "\a\x1b\\"))
	if background == nil {
		return false, true
	}
	const middle = 128
	grey, _ := color.GrayModel.Convert(background).(color.Gray) // the model returns nothing else
	return grey.Y >= middle, true
}

// SplitInput splits what a terminal has sent into keys and replies. rest is the start of a reply whose end is still to
// come: put it in front of the next input.
func SplitInput(input string) (sequences []string, rest string) {
	const longestReply = 64
	for input != "" {
		sequence, _, size, state := ansi.DecodeSequence(input, ansi.NormalState, nil)
		if state != ansi.NormalState && strings.HasPrefix(input, backgroundReply) && len(input) < longestReply {
			break
		}
		sequences, input = append(sequences, sequence), input[max(1, size):]
	}
	return sequences, input
}
