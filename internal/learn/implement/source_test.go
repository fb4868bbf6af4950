package implement

import (
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// submitted returns the files that the server can read of a program.
func submitted(t *testing.T, evidence exercise.Evidence, files map[string]string) []exercise.SourceFile {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	f, err := OpenFolder(dir, Language{})
	require.NoError(t, err)
	evidence.Source = f.source()
	text, err := score.Encode(evidence)
	require.NoError(t, err)
	_, err = class.Pack(text)
	require.NoError(t, err)
	source, err := exercise.SourceIn(text)
	require.NoError(t, err)
	return source
}

func TestOnlyVisibleTextIsSubmitted(t *testing.T) {
	require.Equal(t, []exercise.SourceFile{
		{Name: "Dockerfile", Text: "FROM scratch"},
		{Name: "App.js", Text: "app"},
		{Name: "big.txt", Omitted: outbox.TooLarge},
		{Name: "logo.png", Omitted: outbox.NotText},
		{Name: "src/more.js", Text: "more"},
	}, submitted(t, exercise.Evidence{}, map[string]string{
		"App.js": "app", "Dockerfile": "FROM scratch", "big.txt": strings.Repeat("x", exercise.MaxSource),
		"logo.png":    "\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR",
		"src/more.js": "more", ".env": "secret", ".git/config": "secret", "src/.token": "secret", contractFile: "ours",
	}))
}

func TestManyFilesStayWithinTheLimits(t *testing.T) {
	for _, size := range []int{1, 1000} {
		files := map[string]string{"main.py": "main"}
		for i := range 150 {
			files[fmt.Sprintf("a%d.py", i)] = strings.Repeat("x", size)
		}
		source := submitted(t, exercise.Evidence{}, files)
		require.Equal(t, "main", source[0].Text)
		require.Equal(t, fmt.Sprintf("and %d more", len(files)-len(source)+1), source[len(source)-1].Name)
	}
}

func TestTheSourceNeverMakesEvidenceTooLarge(t *testing.T) {
	random := rand.NewChaCha8([32]byte{})
	noise := func(size int) string {
		raw := make([]byte, size)
		_, _ = random.Read(raw)
		return base64.StdEncoding.EncodeToString(raw)
	}
	evidence := exercise.Evidence{Checks: []exercise.Sample{{Output: noise(40 << 10)}}}
	require.Equal(t, []exercise.SourceFile{{Name: "main.py", Text: "print('the program')"},
		{Name: "table.py", Omitted: outbox.TooLarge}},
		submitted(t, evidence, map[string]string{"main.py": "print('the program')", "table.py": noise(40 << 10)}))
}
