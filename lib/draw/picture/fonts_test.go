package picture

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/image/font/gofont/gomono"
	"golang.org/x/image/font/gofont/goregular"
)

func TestLettersComeFromTheFontsOfTheMachine(t *testing.T) {
	folder := t.TempDir()
	for name, content := range map[string][]byte{"a.ttf": goregular.TTF, "Some-Mono.TTF": gomono.TTF, "b.otf": []byte("damaged"), "c.txt": gomono.TTF} {
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), content, 0o600))
	}
	f := fonts{folders: []string{filepath.Join(folder, "none"), folder}}
	defer f.close()
	face, ok := f.find('A')
	require.True(t, ok)
	wide, _ := face.GlyphAdvance('W')
	narrow, _ := face.GlyphAdvance('i')
	require.Equal(t, wide, narrow, "the monospaced font is preferred")
	require.Len(t, f.files, 3)
	_, ok = f.find('日')
	require.False(t, ok)
	_, ok = f.find(' ')
	require.False(t, ok, "nothing to draw")
	require.Equal(t, 6, inset(face, '日'), "a letter of one cell in the middle of two")

	p, err := newPainter()
	require.NoError(t, err)
	p.others = fonts{}
	require.NotEmpty(t, p.stampsOf('日', false), "a box, if no font has the letter")
}
