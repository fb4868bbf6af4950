package docker_test

import (
	"bytes"
	"crypto/ed25519"
	"encoding/pem"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// built builds an image from debian:trixie-slim, and returns the output of its command.
func built(t *testing.T, spec engine.BuildSpec, dockerfile string) string {
	t.Helper()
	c := client(t)
	spec.Tag = fmt.Sprintf("ddsctl-test-buildkit-%d", os.Getpid())
	spec.Context = fstest.MapFS{"Dockerfile": {Data: []byte(dockerfile)}}
	var said strings.Builder
	id, err := c.BuildImage(t.Context(), spec, func(p engine.ImageProgress) { said.WriteString(p.Text + "\n") })
	require.NoError(t, err, said.String())
	defer func() { require.NoError(t, c.RemoveImage(t.Context(), spec.Tag)) }()
	require.NotEmpty(t, id)

	node := engine.ContainerSpec{Name: spec.Tag}
	node.Service.Image = spec.Tag
	made, err := c.CreateContainer(t.Context(), node)
	require.NoError(t, err)
	defer func() { require.NoError(t, c.RemoveContainer(t.Context(), made)) }()
	require.NoError(t, c.StartContainer(t.Context(), made))
	code, err := c.WaitContainer(t.Context(), made)
	require.NoError(t, err)
	require.Zero(t, code)
	var out bytes.Buffer
	require.NoError(t, c.Logs(t.Context(), made, engine.LogSpec{Tail: -1}, &out, &out))
	return out.String()
}

// Most public Compose projects have a Dockerfile like this one, which the classic builder refuses.
func TestADockerfileThatNeedsBuildKitIsBuilt(t *testing.T) {
	require.Equal(t, "built\n", built(t, engine.BuildSpec{}, `FROM --platform=$BUILDPLATFORM debian:trixie-slim
RUN --mount=type=cache,target=/var/cache/x echo built > /hello
CMD ["cat", "/hello"]
`))
}

func TestABuildCanUseSecretsAndSSHKeys(t *testing.T) {
	_, private, err := ed25519.GenerateKey(nil)
	require.NoError(t, err)
	block, err := ssh.MarshalPrivateKey(private, "")
	require.NoError(t, err)
	key := filepath.Join(t.TempDir(), "key")
	require.NoError(t, os.WriteFile(key, pem.EncodeToMemory(block), 0o600))
	// The script asks the agent for its keys, and prints their number. The response can arrive in parts.
	require.Equal(t, "hush 1 key", built(t, engine.BuildSpec{NoCache: true, Secrets: map[string][]byte{"pw": []byte("hush")}, SSH: map[string]string{"default": key}},
		`FROM debian:trixie-slim
RUN --mount=type=secret,id=pw --mount=type=ssh cat /run/secrets/pw > /said && perl -MIO::Socket::UNIX -e '$s = IO::Socket::UNIX->new($ENV{SSH_AUTH_SOCK}) or die $!; syswrite $s, pack("NC", 1, 11); 1 while length($b) < 9 and sysread $s, $b, 999, length $b; printf " %d key", unpack "x5N", $b' >> /said
CMD ["cat", "/said"]
`))
}

func TestABuildCanCopyFromFurtherFolders(t *testing.T) {
	ref := fmt.Sprintf("ddsctl-test-context:%d", os.Getpid())
	more := fstest.MapFS{"a/file": {Data: []byte("from another folder")}}
	require.Equal(t, "from another folder", built(t, engine.BuildSpec{Pull: true, Contexts: map[string]fs.FS{ref: more}},
		"FROM debian:trixie-slim\nCOPY --from="+ref+" /a/file /\nCMD [\"cat\", \"/file\"]\n"))
	_, err := client(t).Image(t.Context(), ref)
	require.ErrorIs(t, err, engine.ErrNotFound, "it exists only during the build")
}

func TestTheOptionsOfABuildReachItsSteps(t *testing.T) {
	spec := engine.BuildSpec{
		NoCache: true, Target: "wanted", Network: "none", Args: map[string]string{"WORD": "a,b=c"},
		ExtraHosts: []string{"named:127.0.0.9"},
	}
	require.Equal(t, "a,b=c\n127.0.0.9\nno route\n", built(t, spec, `FROM debian:trixie-slim AS wanted
ARG WORD
RUN { echo "$WORD"; grep named /etc/hosts | cut -f1; grep -q 00000000 /proc/net/route || echo no route; } > /said
CMD ["cat", "/said"]
FROM wanted
RUN false
`))
}

func TestABuildGetsLimitsAndTheAddressOfTheHost(t *testing.T) {
	info, err := client(t).Info(t.Context())
	require.NoError(t, err)
	if strings.HasPrefix(info.Version, "20.10.") {
		t.Skip("the BuildKit of Docker 20.10 lacks these options")
	}
	spec := engine.BuildSpec{
		NoCache: true, ShmSize: 8 << 20, Ulimits: map[string]*types.UlimitsConfig{"nofile": {Soft: 321, Hard: 654}},
		ExtraHosts: []string{"outside:host-gateway"},
	}
	require.Regexp(t, `^321\n *8192\n[0-9.]+\s+outside\n`, built(t, spec, `FROM debian:trixie-slim
RUN { ulimit -n; df -k --output=size /dev/shm | tail -1; grep outside /etc/hosts; } > /said
CMD ["cat", "/said"]
`))
}

func TestAFailedBuildShowsTheOutputOfItsStep(t *testing.T) {
	folder := fstest.MapFS{"Dockerfile": {Data: []byte("FROM debian:trixie-slim\nRUN echo $((6*7)) words; exit 7\n")}}
	_, err := client(t).BuildImage(t.Context(), engine.BuildSpec{Tag: "ddsctl-test-fails", Context: folder}, nil)
	require.ErrorContains(t, err, "\n  42 words")
	require.NotContains(t, err.Error(), "rpc error")
}
