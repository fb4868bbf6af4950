package mountpath

import (
	"bytes"
	"io"
	"os"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/paths"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// ConfigFiles returns the absolute paths of a service's bind-mounted configuration files: the text files that it mounts
// one by one. Folders, databases and sockets are left out. dir is the project's folder.
func ConfigFiles(service types.ServiceConfig, dir string) (files []string) {
	for _, mount := range service.Volumes {
		if mount.Type != types.VolumeTypeBind {
			continue
		}
		if file := paths.Resolve(dir, mount.Source); isText(file) && !slices.Contains(files, file) {
			files = append(files, file)
		}
	}
	return files
}

// sampleSize is how many bytes of a file decide whether it is text, as in git.
const sampleSize = 8000

// isText reports whether a path is a regular text file within the size limit for configs.
func isText(path string) bool {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || userfile.Compose.Check(info.Size()) != nil {
		return false
	}

	file, err := os.Open(path)
	if err != nil {
		return false
	}
	defer file.Close()

	sample, err := io.ReadAll(io.LimitReader(file, sampleSize))
	return err == nil && !bytes.Contains(sample, []byte{0})
}
