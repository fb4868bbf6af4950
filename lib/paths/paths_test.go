package paths_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/paths"
)

func TestNoSpellingLeadsOutOfAFolderOnWindows(t *testing.T) {
	for _, name := range []string{
		"/", "/etc", `\`, `\Windows`, "/Labs/mine/x", `\Labs\mine\x`, "//var/run/docker.sock", "/c/Labs/mine",
		"C:", "C:x", `C:Labs\mine\x`, `C:\`, "c:/Users", `D:\Labs\mine\x`, `C:\Labs\mine2`, `C:\Labs\mine\..\other`,
		`\\server\share\x`, "//server/share/x", `\\localhost\C$\Labs\mine\x`,
		`\\.\pipe\docker_engine`, `\\.\C:\Labs\mine\x`, `\\?\C:\Labs\mine\..\x`, `\??\C:\Windows`,
		"..", `..\x`, "../x", `a/..\..\x`, `.. \x`, `...\x`, `..\..\..\Labs\mine`,
		"NUL", `a\con`, "com1.txt", "CONIN$", "file.txt:stream", `C:\Labs\mine\C:x`, `C:\Labs\mine\D:\x`,
	} {
		_, inside := paths.Windows.Inside(`C:\Labs\mine`, name)
		require.False(t, inside, name)
		require.False(t, paths.Windows.Local(name), name)
	}
}

func TestNoSpellingLeadsOutOfAFolderOnUnix(t *testing.T) {
	for _, name := range []string{
		"/", "/etc", "//etc", "/labs/mine2", "/labs/MINE/x", "/labs/mine/../other", "..", "../x", "a/../../x",
		`C:\Users`, "c:/Users", `\\server\share\x`, `\\.\pipe\docker_engine`,
	} {
		_, inside := paths.Unix.Inside("/labs/mine", name)
		require.False(t, inside, name)
		require.False(t, paths.Unix.Local(name), name)
	}
}

func TestAPathInAFolderBecomesOneWithSlashes(t *testing.T) {
	for _, test := range []struct {
		system          paths.System
		dir, name, want string
	}{
		{paths.Windows, `C:\Labs\mine`, ".", "."},
		{paths.Windows, `C:\Labs\mine`, `.\conf\a b.yml`, "conf/a b.yml"},
		{paths.Windows, `C:\Labs\mine`, `c:/LABS/Mine/Conf/.env`, "Conf/.env"},
		{paths.Windows, `C:\Labs\mine`, `..\mine\console.log`, "console.log"},
		{paths.Windows, `C:\`, `C:\x`, "x"},
		{paths.Windows, `C:\`, "x", "x"},
		{paths.Windows, `\\server\share\mine`, `\\SERVER\share\mine\x`, "x"},
		{paths.Windows, `\catalogue\ch03\lab`, `\catalogue\ch03\lab\twemproxy.yml`, "twemproxy.yml"},
		{paths.Unix, "/labs/mine", "/labs/mine", "."},
		{paths.Unix, "/labs/mine", "//labs/mine/a/../b/", "b"},
		{paths.Unix, "/labs/mine", `..\x`, `..\x`},
		{paths.Unix, "/labs/mine", "C:x", "C:x"},
		{paths.Unix, "/labs/mine", "nul", "nul"},
		{paths.Unix, "/", "x", "x"},
	} {
		got, inside := test.system.Inside(test.dir, test.name)
		require.True(t, inside, test.name)
		require.Equal(t, test.want, got)
		require.True(t, test.system.Local(got), got)
	}
}

func TestAPathOfAnotherMachineStaysAsItIsWritten(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"/var/run/docker.sock", `C:\data`, `\\server\share\x`} {
		require.Equal(t, name, paths.Resolve(dir, name))
	}
	require.Equal(t, filepath.Join(dir, "a", "b"), paths.Resolve(dir, "./a/b"))
	require.Equal(t, dir, paths.Resolve("elsewhere", dir+"/a/.."))
}
