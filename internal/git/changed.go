package git

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// checkOut lets Git write files, and then makes them like their twins in all that Git does not call a change.
func (e *Export) checkOut(ctx context.Context, files []file) error {
	if len(files) == 0 {
		return nil
	}

	// Git takes the attributes from the index, and from the working tree if the index has none.
	attributes := slices.DeleteFunc(slices.Clone(e.files), func(f file) bool {
		appliesTo := func(other file) bool { return isBelow(path.Dir(f.path), other.path) }
		return path.Base(f.path) != ".gitattributes" || f.relation != changed || !slices.ContainsFunc(files, appliesTo)
	})
	needed := slices.Concat(files, attributes)
	if err := e.fetch(ctx, needed); err != nil {
		return err
	}

	folder, err := os.MkdirTemp("", "ddsctl-index-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(folder) }()

	git := e.git
	git.index = filepath.Join(folder, "index")
	if err := fillIndex(ctx, git, needed); err != nil {
		return err
	}

	var names strings.Builder
	for _, f := range files {
		names.WriteString(f.path + "\x00")
	}
	git.input = names.String()
	prefix := "--prefix=" + filepath.ToSlash(e.to) + "/"
	if _, err := git.run(ctx, "checkout-index", "--force", prefix, "-z", "--stdin"); err != nil {
		return err
	}

	return e.matchTwins(ctx, files)
}

// fillIndex adds files to an index. Unlike read-tree, it makes a partial clone fetch nothing.
func fillIndex(ctx context.Context, git call, files []file) error {
	var entries strings.Builder
	for _, f := range files {
		fmt.Fprintf(&entries, "%s %s\t%s\x00", f.mode, f.object, f.path)
	}

	git.input = entries.String()
	_, err := git.run(ctx, "update-index", "-z", "--index-info")
	return err
}

// matchTwins gives changed files the line endings, the owners and the modes that they have in the working tree.
func (e *Export) matchTwins(ctx context.Context, files []file) error {
	fileMode, _ := e.git.run(ctx, "config", "--type=bool", "core.fileMode") // it is true if it is not set

	for _, f := range files {
		twin := e.onDisk(f.twin)
		if !f.isRegular() || twin == nil || !twin.Mode().IsRegular() {
			continue
		}

		if err := e.matchLineEndings(ctx, f); err != nil {
			return err
		}

		isExecutable := twin.Mode()&0o100 != 0
		if fileMode == "false" {
			isExecutable = f.nowMode == executableMode
		}
		mode := twin.Mode() | 0o400
		if wasExecutable := f.mode == executableMode; wasExecutable != isExecutable {
			mode = withExecutable(mode, wasExecutable)
		}
		if err := sandbox.SetAccess(filepath.Join(e.to, f.path), twin, mode); err != nil {
			return err
		}
	}
	return nil
}

// withExecutable lets everybody who may read a file execute it, or nobody.
func withExecutable(mode fs.FileMode, executable bool) fs.FileMode {
	if executable {
		return mode | (mode&0o444)>>2
	}
	return mode &^ 0o111
}

var lf, crlf = []byte("\n"), []byte("\r\n")

// matchLineEndings gives a file the line endings of its twin, if Git would still store it as the commit has it.
func (e *Export) matchLineEndings(ctx context.Context, f file) error {
	exported := filepath.Join(e.to, f.path)
	text, twin := readText(exported), readText(filepath.Join(e.root, f.twin))

	converted := bytes.ReplaceAll(text, crlf, lf)
	switch lines := bytes.Count(twin, lf); {
	case lines == 0:
		return nil
	case bytes.Count(twin, crlf) == lines:
		converted = bytes.ReplaceAll(converted, lf, crlf)
	case bytes.Contains(twin, crlf): // mixed
		return nil
	}
	if bytes.Equal(converted, text) {
		return nil
	}

	git := e.git
	git.input = string(converted)
	object, err := git.run(ctx, "hash-object", "--stdin", "--path="+f.path)
	if err != nil || object != f.object {
		return err
	}
	return os.WriteFile(exported, converted, 0o600)
}

// maxTextSize is the size up to which the line endings of a file are compared.
const maxTextSize = 64 << 20

// readText returns the contents of a file, or nil if it is binary, too large or unreadable.
func readText(name string) []byte {
	if info, err := os.Stat(name); err != nil || info.Size() > maxTextSize {
		return nil
	}

	text, err := os.ReadFile(name)
	if err != nil || bytes.IndexByte(text, 0) >= 0 {
		return nil
	}
	return text
}
