package mountpath

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestASizeIsReadFromMountOptions(t *testing.T) {
	for options, want := range map[string]int64{"rw,size=64m,mode=1777": 64 << 20, "size=1048576": 1 << 20, "": 0, "rw": 0, "size=x": 0, "rsize=8192": 0} {
		require.Equal(t, want, SizeOption(options), options)
	}
}
