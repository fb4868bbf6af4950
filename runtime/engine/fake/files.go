package fake

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// errReadOnly is the error of writing to a read-only file system.
var errReadOnly = errors.New("read-only file system")

// mount returns the volume that contains a path of the container, and the path within it. The caller holds the lock.
func (e *Engine) mount(b *box, name string) (v *volume, inside string, readOnly bool) {
	for _, m := range b.spec.Mounts {
		if rest, ok := strings.CutPrefix(name, strings.TrimSuffix(m.Target, "/")+"/"); ok && m.Kind == engine.MountVolume && e.volumes[m.Source] != nil {
			return e.volumes[m.Source], rest, m.ReadOnly
		}
	}
	for target, volume := range b.Volumes { // anonymous ones
		if rest, ok := strings.CutPrefix(name, target+"/"); ok && e.volumes[volume] != nil {
			return e.volumes[volume], rest, false
		}
	}
	return nil, "", b.spec.Service.ReadOnly
}

// hostPath returns where a file of the container is on this machine, if it is in a bind mount.
func hostPath(b *box, name string) (string, bool) {
	for _, m := range b.spec.Mounts {
		if rest, ok := strings.CutPrefix(name+"/", path.Clean(m.Target)+"/"); ok && m.Kind == engine.MountBind {
			return filepath.Join(m.Source, rest), true
		}
	}
	return "", false
}

// file reads a file of the container. The caller holds the lock.
func (e *Engine) file(b *box, name string) (engine.File, bool) {
	name = path.Clean(name)
	if slices.ContainsFunc(b.spec.Files, func(f engine.File) bool { return path.Clean(f.Path) == name }) {
		return b.files[name], true // it hides the file of a mount
	}
	if source, ok := hostPath(b, name); ok {
		content, err := os.ReadFile(source)
		return engine.File{Path: name, Content: content, Mode: 0o644}, err == nil
	}
	if v, inside, _ := e.mount(b, name); v != nil {
		f, ok := v.files[inside]
		return f, ok
	}
	f, ok := b.files[name]
	return f, ok
}

// write writes a file on behalf of a process. The caller holds the lock.
func (e *Engine) write(b *box, name string, content []byte) error {
	name = path.Clean(name)
	f := engine.File{Path: name, Content: content, Mode: 0o644}
	v, inside, readOnly := e.mount(b, name)
	switch {
	case readOnly:
		return &fs.PathError{Op: "write", Path: name, Err: errReadOnly}
	case v != nil:
		v.files[inside] = f
	default:
		b.files[name] = f
	}
	return nil
}
