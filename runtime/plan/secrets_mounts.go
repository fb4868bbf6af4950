package plan

import (
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// addMountedVariables adds the secrets in the files of variables that services mount, such as .env.local: on their own,
// or at the top of a folder. It skips what it cannot read, because a mount may be another user's, or not exist yet.
func addMountedVariables(services types.Services, to *redact.Filter) {
	files := map[string]bool{}
	for _, service := range services {
		for _, mount := range service.Volumes {
			if mount.Type != types.VolumeTypeBind {
				continue
			}
			if hasVariables(filepath.Base(mount.Source)) || hasVariables(path.Base(mount.Target)) {
				files[mount.Source] = true
			}
			for _, file := range variableFilesIn(mount.Source) {
				files[file] = true
			}
		}
	}

	for file := range files {
		if content, err := userfile.ReadRegular(file, userfile.Compose); err == nil {
			to.AddConfig(".env", string(content))
		}
	}
}

func variableFilesIn(folder string) (files []string) {
	entries, _ := os.ReadDir(folder) // a file has none
	for _, entry := range entries {
		if hasVariables(entry.Name()) {
			files = append(files, filepath.Join(folder, entry.Name()))
		}
	}
	return files
}

func hasVariables(name string) bool {
	return strings.HasPrefix(name, ".env.") || strings.HasSuffix(name, ".env")
}
