package lab

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/format"
)

func TestALongSuggestionHasItsLineToItself(t *testing.T) {
	var out strings.Builder
	long := "echo " + strings.Repeat("x", maxAlignedTry)

	sayCommands(console.New(nil, &out, &out), []format.Try{{Run: "ls", About: "list"}, {Run: long, About: "print"}})

	assert.Equal(t, "  ls   list\n  "+long+"\n       print\n", out.String())
}
