package sandbox

// Mounted files can contain fixed addresses too. Stored data must stay as it is, because its format may depend on the
// length of an address.

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// maxSettingsSize limits the size of a file in which addresses are changed.
const maxSettingsSize = 1 << 20

var (
	// settingsExtensions mark the files with settings or code in a folder that may also have stored data.
	settingsExtensions = []string{
		".cfg", ".cnf", ".conf", ".env", ".ini", ".js", ".json", ".php", ".properties", ".py", ".rb", ".sh", ".toml",
		".ts", ".xml", ".yaml", ".yml",
	}
	// foreignFolders have many files, and none of a project's settings.
	foreignFolders = []string{".git", ".venv", "node_modules"}
)

// filesWithAddresses returns the files at or below a path that have an address of a moved subnet. mayHaveData says that
// services write there.
func (m Moved) filesWithAddresses(root string, mayHaveData bool) (files []string) {
	if len(m) == 0 {
		return nil
	}

	// What cannot be read keeps its addresses. The copy's firewall refuses and lists the connections to them.
	_ = filepath.WalkDir(root, func(path string, entry fs.DirEntry, _ error) error {
		isSettings := !mayHaveData || path == root || slices.Contains(settingsExtensions, filepath.Ext(path))
		switch {
		case entry == nil:
		case entry.IsDir() && slices.Contains(foreignFolders, entry.Name()):
			return fs.SkipDir
		case entry.Type().IsRegular() && isSettings && m.isIn(path):
			files = append(files, path)
		}
		return nil
	})
	return files
}

func (m Moved) isIn(file string) bool {
	if info, err := os.Stat(file); err != nil || info.Size() > maxSettingsSize {
		return false
	}
	text, err := os.ReadFile(file)
	return err == nil && m.In(string(text)) != string(text)
}

// FilesWithAddresses returns the originals of the files that MoveAddresses changes.
func (s Sandbox) FilesWithAddresses(mount Mounted) []string {
	return s.Moved().filesWithAddresses(mount.Original, mount.isWritten)
}

// MoveAddresses changes the addresses in the copy of a mount. It returns the originals of the files that it could not
// change.
func (s Sandbox) MoveAddresses(mount Mounted) (unchanged []string) {
	moved := s.Moved()
	for _, file := range moved.filesWithAddresses(mount.Copy, mount.isWritten) {
		if moved.rewrite(file) != nil {
			unchanged = append(unchanged, mount.Original+strings.TrimPrefix(file, mount.Copy))
		}
	}
	return unchanged
}

// rewrite changes a file in place, so that it keeps its owner.
func (m Moved) rewrite(file string) error {
	info, err := os.Stat(file)
	if err != nil {
		return err
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}

	if os.Chmod(file, info.Mode()|editable) == nil { // otherwise it may be writable all the same
		defer func() { _ = os.Chmod(file, info.Mode()) }()
	}
	return os.WriteFile(file, []byte(m.In(string(text))), info.Mode())
}
