package protocol

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// keyReader is a TargetObserver.
type keyReader struct {
	Observer
	wants bool
	key   string
}

func (k *keyReader) WantsTargets() bool          { return k.wants }
func (k *keyReader) Request(_ uint64, r Request) { k.key = r.Target }

func TestOnlyTheKeyOfARedisCommandIsATarget(t *testing.T) {
	long := strings.Repeat("k", 2*maxRedisKey)
	for command, want := range map[string]string{
		"SET key " + secret: "key", "GET " + long: long[:maxRedisKey], "EVAL script 1 key " + secret: "key",
		"XREAD COUNT 5 STREAMS events 0": "events", "EVAL script 0 " + secret: "", "AUTH " + secret: "",
		"ECHO " + secret: "", secret + " " + secret: "",
	} {
		words := strings.Fields(command)
		text := fmt.Sprintf("*%d\r\n", len(words))
		for _, word := range words {
			text += fmt.Sprintf("$%d\r\n%s\r\n", len(word), word)
		}
		for wants, want := range map[bool]string{true: want, false: ""} {
			reader := &keyReader{wants: wants, key: "no request"}
			parser := redisProtocol.New(reader)
			for i := range len(text) {
				require.NoError(t, parser.Client([]byte{text[i]}))
			}
			require.Equal(t, want, reader.key, command)
		}
	}
}
