package docker

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
)

func TestInfoRecognizesHowTheEngineIsInstalled(t *testing.T) {
	const snapRoot = `"DockerRootDir": "/var/snap/docker/common/var-lib-docker"`
	for keys, want := range map[string]struct{ snap, rootless bool }{
		`"DockerRootDir": "/var/lib/docker", "SecurityOptions": ["name=apparmor"]`: {},
		snapRoot + `, "SecurityOptions": ["name=apparmor", "name=cgroupns"]`:       {snap: true},
		snapRoot + `, "SecurityOptions": ["name=cgroupns"]`:                        {},
		`"SecurityOptions": ["name=rootless", "name=selinux"]`:                     {rootless: true},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Api-Version", "1.44")
			if strings.HasSuffix(r.URL.Path, "/info") {
				_, _ = io.WriteString(w, "{"+keys+"}")
			}
		}))
		t.Cleanup(server.Close)
		info, err := at(t, "tcp://"+server.Listener.Addr().String()).Info(t.Context())
		require.NoError(t, err)
		require.Equal(t, want.snap, info.ConfinedSnap, keys)
		require.Equal(t, want.rootless, info.Rootless, keys)
	}
}

func TestALimitThatARootlessEngineRefusesIsExplained(t *testing.T) {
	for _, message := range []string{
		"NanoCPUs can not be set, as your kernel does not support CPU CFS scheduler or the cgroup is not mounted",
		"crun: the requested cgroup controller `cpu` is not available: OCI runtime error",
	} {
		err := (&Client{}).wrap(errors.New(message), "start container web")
		require.ErrorContains(t, err, message)
		require.Contains(t, hint.Of(err), "delegated to your user")
	}
}
