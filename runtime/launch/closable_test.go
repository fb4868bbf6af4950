package launch_test

import (
	"context"
	"encoding/json"
	"io"
	"net"
	"os"
	"path/filepath"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/sharing"
)

// shortFolder returns a temporary folder whose path leaves room for the name of a socket.
func shortFolder(t *testing.T) string {
	ostest.NeedsUnix(t, "the folders of a Unix machine")
	dir, err := os.MkdirTemp("", "m") //nolint:usetesting // its paths are too long
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	return dir
}

func listenAt(t *testing.T, path string) {
	require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
	listener, err := new(net.ListenConfig).Listen(t.Context(), "unix", path)
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
}

// startClosed starts a closed project whose only service is changed first.
func startClosed(t *testing.T, l *launch.Launcher, change func(*types.Project, *types.ServiceConfig)) error {
	s := spec()
	web := s.Project.Services["web"]
	change(s.Project, &web)
	s.Project.Services["web"] = web

	_, err := l.Up(t.Context(), closed(t, s), launch.UpOptions{}, launch.Show{})
	return err
}

func TestAClosedCopySharesOnlyMountsWithoutSockets(t *testing.T) {
	dir := shortFolder(t)
	in := func(name string) string { return filepath.Join(dir, name) }
	listenAt(t, in("proxy/eu/orders"))
	listenAt(t, in("ddsctl-tmp-abcdef/run/own"))
	require.NoError(t, os.Mkdir(in("conf"), 0o755))
	require.NoError(t, os.WriteFile(in("conf/web.sock"), []byte("only a name"), 0o600))
	ostest.Symlink(t, in("proxy/eu/orders"), in("conf/link")) // it leads nowhere inside a container
	ostest.Symlink(t, in("proxy"), in("alias"))
	require.NoError(t, os.Mkdir(in("public"), 0o755))
	require.NoError(t, os.Chmod(in("public"), os.ModeSticky|0o777))

	binary := build(t, "1")
	for source, why := range map[string]string{
		in("conf"):                  "",
		in("conf/web.sock"):         "",
		in("ddsctl-tmp-abcdef/run"): "",
		"/dev/null":                 "",
		"/sys":                      "",
		in("proxy"):                 "which contains the socket or named pipe .*/proxy/eu/orders",
		in("alias"):                 "which contains the socket",
		in("proxy/eu/orders"):       "which is a socket",
		in("conf/link"):             "which is a socket",
		in("public"):                "where other programs keep their sockets",
		in("missing"):               "which this machine does not have",
		"/run/user/1000/database":   "where other programs keep their sockets",
		"/proc":                     "where other programs keep their sockets",
		"/":                         "where other programs keep their sockets",
	} {
		f := newFencing(t)
		err := startClosed(t, f.launcher(t, f, binary), func(_ *types.Project, web *types.ServiceConfig) {
			mount := types.ServiceVolumeConfig{Type: types.VolumeTypeBind, Source: source, Target: "/m", ReadOnly: true}
			web.Volumes = append(web.Volumes, mount)
		})

		if why == "" {
			require.NoError(t, err, source)
			require.NotEmpty(t, services(t, f.Engine), source)
			continue
		}
		require.ErrorContains(t, err, "service web mounts "+source+", ")
		require.Regexp(t, why, err.Error())
		require.Regexp(t, "mount only the files .* --allow-host all", hint.Of(err))
		require.Empty(t, services(t, f.Engine), source)
	}
}

// volumeHost is an engine whose volumes have the contents of a folder.
type volumeHost struct {
	*fencing
	contents string
}

func (v volumeHost) RunContainer(ctx context.Context, spec engine.ContainerSpec, out, said io.Writer) (int, error) {
	if spec.Service.Command[1] != "look" {
		return v.fencing.RunContainer(ctx, spec, out, said)
	}

	var questions []map[string]any
	if err := json.Unmarshal([]byte(spec.Service.Command[2]), &questions); err != nil {
		return 0, err
	}
	questions[0]["path"] = v.contents
	text, err := json.Marshal(questions)
	if err != nil {
		return 0, err
	}
	return 0, sharing.Answer(ctx, out, string(text))
}

func TestAClosedCopySharesAnExternalVolumeOnlyWithoutSockets(t *testing.T) {
	for _, hasSocket := range []bool{false, true} {
		f := newFencing(t)
		host := volumeHost{f, shortFolder(t)}
		if hasSocket {
			listenAt(t, filepath.Join(host.contents, "db/socket"))
		}
		_, err := f.CreateVolume(t.Context(), engine.VolumeSpec{Name: "shared"})
		require.NoError(t, err)

		l := f.launcher(t, host, build(t, "1"))
		err = startClosed(t, l, func(p *types.Project, web *types.ServiceConfig) {
			p.Volumes = types.Volumes{"v": {Name: "shared", External: true}}
			mount := types.ServiceVolumeConfig{Type: types.VolumeTypeVolume, Source: "v", Target: "/m", ReadOnly: true}
			web.Volumes = append(web.Volumes, mount)
		})

		if hasSocket {
			require.ErrorContains(t, err, "service web mounts shared, which contains a socket")
		} else {
			require.NoError(t, err)
		}
	}
}

func TestAClosedCopyGetsOnlyDevicesThatLeadNowhere(t *testing.T) {
	device := func(path string) func(*types.ServiceConfig) {
		return func(s *types.ServiceConfig) { s.Devices = []types.DeviceMapping{{Source: path, Target: path}} }
	}
	for why, change := range map[string]func(*types.ServiceConfig){
		"":                            device("/dev/dri/renderD128"),
		"has the device /dev/ttyUSB0": device("/dev/ttyUSB0"),
		"is privileged":               func(s *types.ServiceConfig) { s.Privileged = true },
		"mounts the volumes of the container proxy": func(s *types.ServiceConfig) {
			s.VolumesFrom = []string{"container:proxy:ro"}
		},
	} {
		_, l := fencingWorld(t)
		err := startClosed(t, l, func(_ *types.Project, web *types.ServiceConfig) { change(web) })
		if why == "" {
			require.NoError(t, err)
		} else {
			require.ErrorContains(t, err, "service web "+why)
		}
	}
}
