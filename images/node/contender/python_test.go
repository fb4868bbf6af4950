package contender

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images/node/etcd/etcdtest"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

const (
	pythonLibrary = "../../python/files"
	locksLab      = "../../../labs/ch09-ownership-election/etcd-locks"
	leasesLab     = "../../../labs/ch09-ownership-election/etcd-leases"
)

// runWithEtcd runs a call of a function in testdata/with_etcd.py. The variable etcd is the address of a new etcd.
func runWithEtcd(t *testing.T, call string) {
	ostest.NeedsUnix(t, "signals")
	script := fmt.Sprintf("import with_etcd; etcd = %q; with_etcd.%s; print('passed')", etcdtest.Start(t), call)

	require.Equal(t, "passed\n", ostest.Python(t, script, "testdata", leasesLab, pythonLibrary))
}

func TestTheSimulatedEtcdRespondsLikeTheRealOne(t *testing.T) {
	runWithEtcd(t, "compare_clients(etcd)")
}

func TestTheCheckOfLeasesRespondsLikeTheRealEtcd(t *testing.T) {
	runWithEtcd(t, "compare_leases(etcd)")
}

func TestTheClientWatchesAKeyAndKeepsToItsNamespace(t *testing.T) {
	runWithEtcd(t, "watch(etcd)")
}

func TestContendersHandOverTheLockWhenAskedAndWhenStopped(t *testing.T) {
	for name, program := range map[string]string{
		"locks":   locksLab + "/lock.py",
		"leases":  leasesLab + "/owner_careful.py",
		"asyncio": "../../../labs/code/testdata/programs/asyncio_owner.py",
	} {
		t.Run(name, func(t *testing.T) { runWithEtcd(t, fmt.Sprintf("hand_over(etcd, %q)", program)) })
	}
}
