package acceptance

import (
	"archive/tar"
	"bytes"
	"context"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply/program"
)

// releasedImage builds the image of a release from the folder that goreleaser would prepare. Its name is the lab's.
func (u *user) releasedImage() string {
	u.t.Helper()
	dockerfile, err := os.ReadFile(repository + ".goreleaser.Dockerfile")
	require.NoError(u.t, err)
	binary, err := os.ReadFile(u.binary)
	require.NoError(u.t, err)
	_, err = u.client.BuildImage(u.t.Context(), engine.BuildSpec{Tag: u.name, Context: fstest.MapFS{
		"Dockerfile":                          {Data: dockerfile},
		"bin/release/LICENCES.txt":            {},
		"linux/" + runtime.GOARCH + "/ddsctl": {Data: binary, Mode: 0o755},
	}}, nil)
	require.NoError(u.t, err)
	u.t.Cleanup(func() { require.NoError(u.t, u.client.RemoveImage(context.Background(), u.name)) })
	return u.name
}

// shell runs a command line and returns its standard output.
func (u *user) shell(line string) []byte {
	u.t.Helper()
	var words bytes.Buffer
	cmd := exec.Command("sh", "-c", line)
	cmd.Env, cmd.Stderr = append(os.Environ(), "DOCKER_HOST="+u.client.Address()), &words
	out, err := cmd.Output()
	require.NoError(u.t, err, "%s\n%s%s", line, out, &words)
	return out
}

func TestTheReleasedImageStartsALab(t *testing.T) {
	u := newUser(t, "image")
	socket, local := strings.CutPrefix(u.client.Address(), "unix://")
	if runtime.GOOS != "linux" || !local {
		t.Skip("the documented command needs an engine on this Linux machine")
	}
	image := u.releasedImage()
	document, err := os.ReadFile(repository + ".goreleaser.Dockerfile")
	require.NoError(t, err)
	documented := regexp.MustCompile(`docker run .* ` + program.ReleasedImage).Find(document)
	require.NotEmpty(t, documented)
	ddsctl := strings.NewReplacer(program.ReleasedImage, image, "-v ddsctl:", "-v "+u.name+":",
		" /var/run/docker.sock", " "+socket).Replace(string(documented))
	t.Cleanup(func() { u.shell("docker volume rm --force " + u.name) })

	var up upOutput
	require.NoError(t, json.Unmarshal(u.shell(ddsctl+" lab up sharded-redis --free-ports -o json --name "+u.name), &up))
	answer, err := redis.String(u.redisAt(up.Addresses, "twemproxy").Do("SET", "k", "v"))
	require.NoError(t, err)
	require.Equal(t, "OK", answer)
	containers := u.state().Containers
	require.Len(t, containers, 6, "four nodes and both helpers")
	for _, c := range containers {
		require.NotContains(t, string(u.shell("docker inspect --format '{{json .Mounts}}' "+c.ID)), ".sock", c.Name)
	}
	u.shell(ddsctl + " lab down " + u.name)

	// Downloads for images need the certificates of public authorities, in a file that Go reads.
	id := strings.TrimSpace(string(u.shell("docker create " + image)))
	defer u.shell("docker rm --volumes " + id)
	archive := tar.NewReader(bytes.NewReader(u.shell("docker cp " + id + ":/etc/ssl/certs/ca-certificates.crt -")))
	header, err := archive.Next()
	require.NoError(t, err)
	require.NotZero(t, header.Mode&0o004, "every user can read it")
	certificates, err := io.ReadAll(archive)
	require.NoError(t, err)
	require.Greater(t, bytes.Count(certificates, []byte("BEGIN CERTIFICATE")), 50)
}
