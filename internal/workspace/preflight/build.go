package preflight

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/network"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/doctor"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Free space on the engine's disk.
const (
	minFree   = 200 << 20 // less is not enough for the lists and packages of one build
	roomyFree = 1 << 30   // enough to build the largest image
)

// mirrorTimeout limits the download of one small file.
const mirrorTimeout = "10s"

// tryBuild checks what the build of an image needs.
func (s site) tryBuild(ctx context.Context) (disk, mirror doctor.Result) {
	id, free, err := s.startBuilder(ctx)
	switch {
	case errors.Is(err, diagnosis.FullDisk):
		return problem(checkDisk, doctor.Failed, err), skipped(checkMirror, "it needs disk space")
	case err != nil:
		err = fmt.Errorf("the free space is unknown: %w", err)
		return problem(checkDisk, doctor.Warning, err), skipped(checkMirror, "it needs a container")
	}
	disk = passed(checkDisk, fmt.Sprintf("%.1f GiB free in the engine", float64(free)/(1<<30)))
	if free < roomyFree {
		disk.State, disk.Next = doctor.Warning, diagnosis.FullDisk.Advice
	}
	return disk, s.tryMirror(ctx, id)
}

// startBuilder starts a container with the network and the proxies of a build, and returns the free bytes of its disk.
// A full disk is an error.
func (s site) startBuilder(ctx context.Context) (id string, free int64, err error) {
	spec := engine.ContainerSpec{NetworkMode: "bridge"}
	spec.Service.Environment = types.Mapping(network.ProxyForBuilds(os.Getenv)).ToMappingWithEquals()
	if id, err = s.start(ctx, "build", spec, "sleep", lifetime); err != nil {
		return "", 0, err
	}
	text, err := s.output(ctx, id, "df", "--output=avail", "--block-size=1", "/")
	if err == nil {
		_, err = fmt.Sscan(text, new(string), &free) // after the heading
	}
	switch {
	case err != nil:
		return "", 0, err
	case free < minFree:
		return "", 0, diagnosis.FullDisk.Explain(fmt.Errorf("%d MiB are free", free>>20))
	}
	return id, free, nil
}

// releaseFile matches the address of a mirror's index in the output of apt-get.
var releaseFile = lazyre.New(`[^'\s]+/InRelease`)

// download fetches that index. The login page of a wireless network would also come with the status 200.
const download = `/usr/lib/apt/apt-helper -o Acquire::Retries=0 download-file "$0" /tmp/index || exit
grep -q '^Codename:' /tmp/index || { echo 'another page has come instead, such as a login page' >&2; exit 1; }`

// tryMirror downloads a file from the first mirror of the base image.
func (s site) tryMirror(ctx context.Context, id string) doctor.Result {
	sources, err := s.output(ctx, id, "apt-get", "--print-uris", "update")
	if err != nil {
		return problem(checkMirror, doctor.Warning, fmt.Errorf("read the mirrors of the base image: %w", err))
	}
	index, err := url.Parse(releaseFile.FindString(sources))
	if err != nil || index.Host == "" {
		return skipped(checkMirror, "the base image names no mirror")
	}
	if _, err := s.output(ctx, id, "timeout", mirrorTimeout, "sh", "-c", download, index.String()); err != nil {
		return problem(checkMirror, s.withoutMirror(ctx), diagnosis.NoMirror.Explain(err))
	}
	return passed(checkMirror, "a container reaches "+index.Host)
}

// withoutMirror returns how bad it is that no image can be built. Labs still run with the images that exist.
func (s site) withoutMirror(ctx context.Context) doctor.State {
	list, _ := s.engine.Images(ctx, engine.LabelImage) // an engine that cannot list them starts no lab either
	built := images.NamesIn(images.FS())
	for _, image := range list {
		if len(image.Tags) > 0 && slices.Contains(built, image.Labels[engine.LabelImage]) {
			return doctor.Warning
		}
	}
	return doctor.Failed
}
