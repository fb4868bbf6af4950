package docker

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheSealEndsTheStageThatIsBuilt(t *testing.T) {
	const seal = "LABEL seal=1"
	for _, c := range []struct{ target, want string }{
		{"", "FROM a\nRUN b\nLABEL seal=1\n"},
		{"", "FROM a\nRUN b\nLABEL seal=1"},
		{"", "FROM a AS one\nRUN b\nFROM one\nRUN c \\\n  d\nLABEL seal=1\n# the end\n"},
		{"one", "ARG V\nFROM --platform=$P a AS One\nRUN b\nLABEL seal=1\n\nFROM one\nRUN c\n"},
		{"one", "FROM a AS one\nRUN <<EOF\nFROM nowhere\nEOF\nLABEL seal=1\nFROM one\n"},
		{"two", "FROM a AS one\nRUN b\n"},
		{"", "# syntax=another/frontend\npackages: [a]\n"},
	} {
		text := strings.ReplaceAll(c.want, "\n"+seal, "")
		assert.Equal(t, c.want, endStage([]byte(text), c.target, seal))
	}

	assert.Equal(t, "FROM a\nRUN b \nLABEL seal=1\n\n", endStage([]byte("FROM a\nRUN b \\\n\n"), "", seal),
		"the seal does not continue an unfinished instruction")
}
