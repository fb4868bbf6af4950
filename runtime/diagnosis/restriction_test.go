package diagnosis

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestAWireRecognizesItsRestrictions(t *testing.T) {
	const everyUser = "         0          0 4294967295\n"
	for name, c := range map[string]struct {
		users, label      string
		rootless, selinux bool
	}{
		"Docker as root":            {everyUser, "docker-default (enforce)\n", false, false},
		"rootless Docker":           {"0 1000 1\n1 100000 65536\n", "unconfined\n", true, false},
		"Podman as root on RHEL":    {everyUser, "system_u:system_r:container_t:s0:c1,c2\x00", false, true},
		"Docker without its labels": {everyUser, "system_u:system_r:spc_t:s0\x00", false, false},
	} {
		proc := fstest.MapFS{"self/uid_map": {Data: []byte(c.users)}, "self/attr/current": {Data: []byte(c.label)}}
		require.Equal(t, c.rootless, inUserNamespace(proc), name)
		require.Equal(t, c.selinux, underSELinux(proc), name)
	}
	require.False(t, inUserNamespace(fstest.MapFS{}), "a kernel without user namespaces")
	require.False(t, underSELinux(fstest.MapFS{}))
}
