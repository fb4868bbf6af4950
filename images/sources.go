package images

import (
	"embed"
	"io/fs"
	"strings"
)

// nodeSources contains the source files that guides name. A test of the catalogue reports any that is missing.
//
//go:embed node/functions/deliver.go node/functions/pool/pool.go node/kafka/topics/topics.go node/ledger/ledger.go
//go:embed node/mysqlhealth/mysqlhealth.go node/records/config.go node/tier/tier.go node/tier/trace.go
var nodeSources embed.FS

// Source returns a file by its path in ddsctl's repository, such as images/node/tier/tier.go, and reports whether the
// binary contains it.
func Source(path string) ([]byte, bool) {
	name, inImages := strings.CutPrefix(path, "images/")
	if !inImages {
		return nil, false
	}

	for _, files := range []fs.FS{nodeSources, folders} {
		if text, err := fs.ReadFile(files, name); err == nil {
			return text, true
		}
	}
	return nil, false
}
