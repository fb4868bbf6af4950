package format

import (
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/require"
)

const ordinaryHeader = "title: Sharded Redis\nchapter: 3\nedition: 2\npattern: scatter/gather\nsummary: A proxy's shard dies, and 33% fail.\n\n"

func TestAnOrdinaryHeaderNeedsNoParser(t *testing.T) {
	_, ok := plainHeader(ordinaryHeader)
	require.True(t, ok)
}

func FuzzPlainHeadersAreReadAsYAML(f *testing.F) {
	for _, head := range []string{ordinaryHeader, "title: Null\n", "title: True\n", "title: a # b\n", "title: a \n", "title: a\r\n", "title: 'a'\n",
		"title: a\n  b\n", "title: a: b\n", "title: a\ntitle: b\n", "title: a - b --- c ...\n", "chapter: 010\n", "chapter: x\n"} {
		f.Add(head)
	}
	f.Fuzz(func(t *testing.T, head string) {
		got, ok := plainHeader(head)
		if !ok {
			return
		}
		var want Header
		require.NoError(t, yaml.Unmarshal([]byte(head), &want))
		require.Equal(t, want, got)
	})
}
