package supply_test

import (
	"context"
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// withConfig returns a client of the engine whose Docker configuration file has the given text.
func withConfig(t *testing.T, config string) *docker.Client {
	t.Helper()
	address := dockerClient(t).Address()
	if runtime.GOOS != "linux" {
		t.Skip("an engine in a virtual machine cannot reach a registry on this machine's 127.0.0.1")
	}
	t.Setenv("DOCKER_AUTH_CONFIG", "")
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	require.NoError(t, os.WriteFile(filepath.Join(os.Getenv("DOCKER_CONFIG"), "config.json"), []byte(config), 0o600))
	c, err := docker.New(t.Context(), docker.Options{Host: address})
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return c
}

// login returns the configuration that `docker login` writes.
func (r *registry) login() string {
	return fmt.Sprintf(`{"auths":{%q:{"auth":%q}}}`, r.host, base64.StdEncoding.EncodeToString([]byte(registryUser+":"+r.password)))
}

// section returns a request for an image with a `build` section.
func section(t *testing.T, c *docker.Client, suffix, dockerfile string) supply.Request {
	return supply.Request{Ref: name(t, c, suffix), Unnamed: true, Build: folderWith(t, dockerfile)}
}

func provide(t *testing.T, c *docker.Client, requests ...supply.Request) error {
	_, err := supply.New(c, supply.Options{Address: c.Address()}).Ensure(t.Context(), requests, nil)
	return err
}

// forget removes a pulled image at the end of the test.
func forget(t *testing.T, c *docker.Client, image published) {
	t.Cleanup(func() { require.NoError(t, c.RemoveImage(context.Background(), image.ref)) })
}

// markOf builds an image, and returns the mark of the published image that it starts from.
func markOf(t *testing.T, c *docker.Client, r supply.Request, others ...supply.Request) string {
	t.Helper()
	require.NoError(t, provide(t, c, append(others, r)...))
	image, err := c.Image(t.Context(), r.Ref)
	require.NoError(t, err)
	return image.Labels["mark"]
}

func TestABuildFetchesImagesFromARegistryThatNeedsTokens(t *testing.T) {
	other := "s390x"
	for _, folder := range []string{"public", "private"} {
		start := func(t *testing.T, arch string) (*docker.Client, *registry, published) {
			r := newRegistry(t)
			c := withConfig(t, map[string]string{"public": "{}", "private": r.login()}[folder])
			image := r.publish(t, folder+"/image", arch)
			forget(t, c, image)
			return c, r, image
		}
		t.Run(folder+" mount", func(t *testing.T) {
			c, _, image := start(t, runtime.GOARCH)
			r := section(t, c, "mount", "FROM "+supply.Base+"\nRUN --mount=from="+image.ref+",target=/m cp /m/mark /\n")
			require.NoError(t, provide(t, c, r))
			require.Equal(t, image.mark, run(t, c, r.Ref, "cat", "/mark"))
		})
		t.Run(folder+" stage of another platform", func(t *testing.T) {
			c, _, image := start(t, other)
			r := section(t, c, "stage", "FROM --platform=linux/"+other+" "+image.ref+"\nFROM "+supply.Base+"\nCOPY --from=0 /mark /\n")
			require.NoError(t, provide(t, c, r))
			require.Equal(t, image.mark, run(t, c, r.Ref, "cat", "/mark"))
		})
		t.Run(folder+" service of another platform", func(t *testing.T) {
			c, _, image := start(t, other)
			r := section(t, c, "service", "FROM "+image.ref+"\n")
			r.Platform = "linux/" + other
			require.Equal(t, image.mark, markOf(t, c, r))
		})
		for builder, enabled := range map[string]string{"BuildKit": "1", "the classic builder": "0"} {
			t.Run(folder+" pull with "+builder, func(t *testing.T) {
				t.Setenv("DOCKER_BUILDKIT", enabled)
				c, registry, old := start(t, runtime.GOARCH)
				require.NoError(t, c.PullImage(t.Context(), old.ref, nil))
				removeReplaced(t, c, old)
				newer := registry.publish(t, folder+"/image", runtime.GOARCH)
				require.Equal(t, old.mark, markOf(t, c, section(t, c, "present", "FROM "+old.ref+"\n")))
				r := section(t, c, "pull", "FROM "+old.ref+"\n")
				r.Build.Pull = true
				require.Equal(t, newer.mark, markOf(t, c, r))
			})
		}
	}
}

func TestASyntaxLineRunsAFrontendFromARegistry(t *testing.T) {
	registry := newRegistry(t)
	c := withConfig(t, registry.login())
	file := filepath.Join(t.TempDir(), "frontend")
	build := exec.CommandContext(t.Context(), "go", "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", file, "./testdata/frontend")
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	out, err := build.CombinedOutput()
	require.NoError(t, err, "%s", out)
	program, err := os.ReadFile(file)
	require.NoError(t, err)

	frontend := registry.publishProgram(t, "private/frontend", runtime.GOARCH, program)
	r := section(t, c, "syntax", "# syntax="+frontend.ref+"\nnot a Dockerfile\n")
	require.NoError(t, os.WriteFile(filepath.Join(r.Build.Context, "note"), []byte("from the context"), 0o600))
	require.Equal(t, "from the context", markOf(t, c, r))
}

func TestBuildKitGetsTheFolderAsItIsNow(t *testing.T) {
	c := dockerClient(t)
	r := section(t, c, "folder", "")
	r.Build.Dockerfile = "docker/app"
	write := func(name, text string) {
		require.NoError(t, os.MkdirAll(filepath.Join(r.Build.Context, filepath.Dir(name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(r.Build.Context, name), []byte(text), 0o600))
	}
	write("docker/app", "FROM "+supply.Base+"\nCOPY *.txt /app/\n")
	write("docker/app.dockerignore", "docker\nignored.txt\n") // it has priority over .dockerignore
	write(".dockerignore", "kept.txt\n")
	write("ignored.txt", "ignored")
	for _, text := range []string{"one", "two"} { // of the same size
		write("kept.txt", text)
		require.NoError(t, provide(t, c, r))
		require.Equal(t, text, run(t, c, r.Ref, "sh", "-c", "cat /app/*"))
	}
}

// removeReplaced removes an image at the end of the test, also if a newer one has taken its name.
func removeReplaced(t *testing.T, c *docker.Client, image published) {
	found, err := c.Image(t.Context(), image.ref)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, c.RemoveImage(context.Background(), found.ID)) })
}

func TestPullSkipsTheImagesThatAreBuiltHere(t *testing.T) {
	registry := newRegistry(t)
	c := withConfig(t, registry.login())
	old := registry.publish(t, "private/image", runtime.GOARCH)
	forget(t, c, old)
	require.NoError(t, c.PullImage(t.Context(), old.ref, nil))
	removeReplaced(t, c, old)
	newer := registry.publish(t, "private/image", runtime.GOARCH)
	// The registry has an image with the name of the one that is built here, but without its file.
	namesake := registry.publish(t, "public/tools", runtime.GOARCH)
	forget(t, c, namesake)
	tools := supply.Request{Ref: namesake.ref, Policy: "build", Build: folderWith(t, "FROM scratch\nCOPY Dockerfile /tool\n")}

	r := section(t, c, "app", "FROM "+old.ref+"\nCOPY --from="+tools.Ref+" /tool /\n")
	r.Build.Pull = true
	require.Equal(t, newer.mark, markOf(t, c, r, tools))
}

func TestALoginGoesOnlyToItsRegistry(t *testing.T) {
	for builder, enabled := range map[string]string{"BuildKit": "1", "the classic builder": "0"} {
		t.Run(builder, func(t *testing.T) {
			t.Setenv("DOCKER_BUILDKIT", enabled)
			own, other := newRegistry(t), newRegistry(t)
			c := withConfig(t, own.login())
			private, public := own.publish(t, "private/image", runtime.GOARCH), other.publish(t, "public/image", runtime.GOARCH)
			forget(t, c, private)
			forget(t, c, public)
			require.Equal(t, private.mark, markOf(t, c, section(t, c, "both", "FROM "+private.ref+"\nCOPY --from="+public.ref+" /mark /other\n")))
			passwords, _ := own.seen()
			require.Equal(t, []string{own.password}, passwords)
			passwords, served := other.seen()
			require.Contains(t, served, public.layer)
			require.Empty(t, passwords)
		})
	}
}

func TestABuildUsesCredentialHelpers(t *testing.T) {
	registry := newRegistry(t)
	c := withConfig(t, fmt.Sprintf(`{"credHelpers":{%q:"of-this-test"}}`, registry.host))
	public := registry.publish(t, "public/image", runtime.GOARCH)
	private := registry.publish(t, "private/image", runtime.GOARCH)

	require.Equal(t, public.mark, markOf(t, c, section(t, c, "public", "FROM "+public.ref+"\n")), "a public image needs no helper")
	r := section(t, c, "private", "FROM "+private.ref+"\n")
	err := provide(t, c, r)
	require.ErrorContains(t, err, "docker-credential-of-this-test")
	require.Contains(t, hint.Of(err), "credHelpers")

	folder := t.TempDir()
	script := fmt.Sprintf("#!/bin/sh\necho '{\"Username\":%q,\"Secret\":%q}'\n", registryUser, registry.password)
	require.NoError(t, os.WriteFile(filepath.Join(folder, "docker-credential-of-this-test"), []byte(script), 0o700))
	t.Setenv("PATH", folder+string(os.PathListSeparator)+os.Getenv("PATH"))
	require.Equal(t, private.mark, markOf(t, c, r))
}

func TestABuildWithoutALoginSaysHowToGetOne(t *testing.T) {
	registry := newRegistry(t)
	c := withConfig(t, "{}")
	private := registry.publish(t, "private/image", runtime.GOARCH)
	err := provide(t, c, section(t, c, "denied", "FROM "+private.ref+"\n"))
	require.ErrorContains(t, err, private.ref)
	require.Contains(t, hint.Of(err), "docker login")
}
