package docker

import (
	"archive/tar"
	"context"
	"fmt"
	"io"
	"io/fs"
	"runtime"
	"strconv"
	"strings"
	"sync"

	"github.com/moby/moby/api/types/build"
	"github.com/moby/moby/client"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// BuildImage builds an image from a folder and returns its ID, with BuildKit if the engine has it, as Docker Compose does.
func (c *Client) BuildImage(ctx context.Context, spec engine.BuildSpec, progress func(engine.ImageProgress)) (string, error) {
	builder, err := c.builder(ctx)
	if err != nil {
		return "", err
	}
	args := c.buildArguments(spec.Args)
	for ref, folder := range spec.Contexts {
		content, end := packed(folder)
		_, err := c.ImportImage(ctx, ref, content, nil)
		end()
		if err != nil {
			return "", err
		}
		defer func() { _ = c.RemoveImage(context.WithoutCancel(ctx), ref) }()
	}
	options := client.ImageBuildOptions{
		Tags: append([]string{spec.Tag}, spec.MoreTags...), Dockerfile: spec.Dockerfile, BuildArgs: args, Target: spec.Target, Labels: spec.Labels,
		NetworkMode: spec.Network, NoCache: spec.NoCache, ExtraHosts: spec.ExtraHosts, ShmSize: spec.ShmSize,
		PullParent: spec.Pull && len(spec.Contexts) == 0, // no registry has the images in Contexts
		Remove:     true, ForceRemove: true, Version: builder, Ulimits: ulimits(spec.Ulimits), CacheFrom: spec.CacheFrom,
	}
	if spec.Platform != "" {
		options.Platforms = []ocispec.Platform{*platform(spec.Platform)}
	}
	var id string
	err = c.withLogins(newReporter(spec.Tag, engine.StageBuild, progress), func(logins *logins) error {
		options := options // each try has its own session
		body, end, err := c.attach(ctx, &options, spec, logins)
		if err != nil {
			return err
		}
		defer end()
		if id, err = c.runBuild(ctx, body, options, progress); err != nil {
			return diagnosis.Registry(adviseOn(c.wrap(err, "build image %s", spec.Tag), builder, logins))
		}
		return nil
	})
	return id, err
}

// runBuild sends a build to an API in which local images have priority. On Docker Hub, anyone could own their names.
func (c *Client) runBuild(
	ctx context.Context, body io.Reader, options client.ImageBuildOptions, progress func(engine.ImageProgress),
) (string, error) {
	tag := options.Tags[0]
	if options.SessionID != "" {
		switch prefers, err := c.prefersRegistries(ctx); {
		case err != nil:
			return "", err
		case prefers:
			return c.solve(ctx, options, newReporter(tag, engine.StageBuild, progress))
		}
	}
	result, err := c.api.ImageBuild(ctx, body, options)
	if err != nil {
		return "", err
	}
	defer func() { _ = result.Body.Close() }()
	return follow(result.Body, tag, engine.StageBuild, progress)
}

// builder chooses between BuildKit and the classic builder, by the rules of Docker's client: DOCKER_BUILDKIT decides; without it, only Windows
// engines that do not recommend BuildKit get the classic builder. Podman ignores the version and builds with Buildah.
func (c *Client) builder(ctx context.Context) (build.BuilderVersion, error) {
	if text := c.environment("DOCKER_BUILDKIT"); text != "" {
		enabled, err := strconv.ParseBool(text)
		switch {
		case err != nil:
			return "", fmt.Errorf("DOCKER_BUILDKIT is %q, and has to be 0 or 1", text)
		case enabled:
			return build.BuilderBuildKit, nil
		}
		return build.BuilderV1, nil
	}
	ping, err := c.api.Ping(ctx, client.PingOptions{NegotiateAPIVersion: true})
	if err != nil {
		return "", c.wrap(err, "reach the engine")
	}
	if ping.OSType == "windows" && ping.BuilderVersion != build.BuilderBuildKit {
		return build.BuilderV1, nil
	}
	return build.BuilderBuildKit, nil
}

// adviseOn adds the next step to the error of a build that cannot fetch an image, or whose Dockerfile is newer than the
// engine's builder.
func adviseOn(err error, builder build.BuilderVersion, logins *logins) error {
	said := func(words ...string) bool {
		for _, w := range words {
			if strings.Contains(err.Error(), w) {
				return true
			}
		}
		return false
	}
	switch {
	case builder == build.BuilderV1 && said("requires BuildKit", "failed to parse platform", "unknown instruction", "unknown flag"):
		return hint.Wrap(err, "this Dockerfile needs BuildKit: unset DOCKER_BUILDKIT, or use an engine that has it")
	case builder == build.BuilderBuildKit && said("unknown instruction", "unknown flag"):
		return hint.Wrap(err, "heredocs (RUN <<EOF) and newer flags need Docker 23, or `# syntax=docker/dockerfile:1` as the first line of the Dockerfile")
	case said("pull access denied", "failed to authorize", "401 Unauthorized", "no basic auth credentials"):
		return logins.explain(hint.Wrap(err, "check the image's name; if it is private, `docker login REGISTRY` stores a login"))
	case said("failed to do request"):
		return hint.Wrap(err, "the engine cannot reach the registry; without network access, transfer the image: `docker save` on another machine, `docker load` here")
	}
	return err
}

// packed returns a folder as a tar. The caller calls end when it no longer reads.
func packed(folder fs.FS) (content io.Reader, end func()) {
	reader, writer := io.Pipe()
	var packing sync.WaitGroup
	packing.Go(func() { _ = writer.CloseWithError(pack(writer, folder, runtime.GOOS)) })
	return reader, func() {
		_ = reader.Close()
		packing.Wait()
	}
}

// pack writes a folder as a tar with fixed times and owners, so that the engine's build cache recognizes it. goos is the
// system that the folder is on.
func pack(w io.Writer, folder fs.FS, goos string) error {
	archive := tar.NewWriter(w)
	err := fs.WalkDir(folder, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		return packEntry(archive, folder, name, entry, goos)
	})
	if err != nil {
		return fmt.Errorf("pack the build context: %w", err)
	}
	return archive.Close()
}

// modeOf returns the permissions that a file has in a build context.
func modeOf(info fs.FileInfo, goos string) fs.FileMode {
	mode := info.Mode().Perm()
	embedded := info.Sys() == nil // such a file has no permissions of its own: Go makes it r--r--r--
	switch {
	case embedded && info.IsDir():
		return 0o755
	case embedded:
		return mode | 0o644
	case goos == "windows":
		// Windows has no execute bits. Docker's client sets them all, and lets only the owner write.
		return mode&0o755 | 0o111
	}
	return mode
}

func packEntry(archive *tar.Writer, folder fs.FS, name string, entry fs.DirEntry, goos string) error {
	info, err := entry.Info()
	if err != nil {
		return err
	}
	header := &tar.Header{Name: name, Mode: int64(modeOf(info, goos))}
	switch {
	case info.Mode()&fs.ModeSymlink != 0:
		header.Typeflag, header.Mode = tar.TypeSymlink, 0o777
		if header.Linkname, err = fs.ReadLink(folder, name); err != nil {
			return err
		}
		return archive.WriteHeader(header)
	case info.IsDir():
		header.Name, header.Typeflag = name+"/", tar.TypeDir
		return archive.WriteHeader(header)
	case !info.Mode().IsRegular():
		return nil // a socket or a device is not part of an image
	}
	header.Typeflag, header.Size = tar.TypeReg, info.Size()
	if err := archive.WriteHeader(header); err != nil {
		return err
	}
	file, err := folder.Open(name)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	_, err = io.Copy(archive, file)
	return err
}
