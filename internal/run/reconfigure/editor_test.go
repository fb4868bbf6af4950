package reconfigure

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAnEditorInTheHomeFolderGetsItsArguments(t *testing.T) {
	if !isInstalled("sh") {
		t.Skip("there is no sh")
	}
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("VISUAL", "~/nano --quiet")
	require.NoError(t, os.WriteFile(filepath.Join(home, "nano"), []byte("#!/bin/sh\nprintf '%s|' \"$@\"\n"), 0o700))

	found, err := findEditor()
	require.NoError(t, err)
	process := found.open("my lab/a.conf", 7)
	process.Stdout = nil
	out, err := process.Output()
	require.NoError(t, err)
	require.Equal(t, "--quiet|-w|+7|my lab/a.conf|", string(out))
}
