package images

import (
	"embed"
	"io/fs"
	"strings"
)

// nodeSources contains the source files that guides name. A test of the catalogue reports any that is missing.
//
//go:embed node/configmanager/configmanager.go node/configmanager/tell.go
//go:embed node/contender/contender.go node/contender/own.go node/functions/deliver.go node/functions/pool/pool.go
//go:embed node/join/barrier/barrier.go node/kafka/stage/route.go
//go:embed node/kafka/stage/stage.go node/kafka/topics/topics.go node/ledger/ledger.go node/mysqlhealth/mysqlhealth.go
//go:embed node/records/config.go node/reduce/tree.go node/search/root/gather.go node/search/root/race.go
//go:embed node/servicebroker/servicebroker.go node/tier/tier.go node/tier/trace.go node/workqueue/job/chain.go
//go:embed node/workqueue/queue/queue.go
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
