package workbench

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

func TestSourceIsSentOnlyIfItIsUnicode(t *testing.T) {
	long := strings.Repeat("x", exercise.MaxSource*3/4)
	for content, want := range map[string]exercise.SourceFile{
		"# L\xf6sung\nimport os\n":                      {Omitted: outbox.NotUTF8},
		"\xff\xfe#\x00 \x00\xf6\x00\n\x00":              {Text: "# ö\n", Encoding: "UTF-16"},
		"\xff\xfe" + strings.Repeat("x\x00", len(long)): {Text: long, Encoding: "UTF-16"},
		"#\x00 \x00a\x00":                               {Omitted: outbox.NotText},
		"# für\r\n":                                     {Text: "# für\r\n"},
		"\x7fELF\x02\x01\x01\x00\x00\x00":               {Omitted: outbox.NotText},
		strings.Repeat("x", 80_000):                     {Omitted: outbox.TooLarge},
	} {
		dir := t.TempDir()
		require.NoError(t, os.WriteFile(filepath.Join(dir, "send_code.py"), []byte(content), 0o600))

		want.Name = "send_code.py"
		got := Files{Absolute: dir}.SourceOf([]string{want.Name})
		assert.Equal(t, []exercise.SourceFile{want}, got, "%.20q", content)
	}
}
