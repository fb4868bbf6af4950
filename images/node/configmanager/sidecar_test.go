package configmanager

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images/node/etcd/etcdtest"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

func TestTheSidecarOfTheLabKeepsItsFileEqualToTheKey(t *testing.T) {
	const program = "../../../labs/ch02-sidecars/config-sidecar/sidecar.py"
	ostest.NeedsUnix(t, "signals")
	script := fmt.Sprintf("import try_sidecar; try_sidecar.run(%q, %q, %q)", program, etcdtest.Start(t), t.TempDir())

	require.Equal(t, "passed\n", ostest.Python(t, script, "testdata", "../../python/files"))
}
