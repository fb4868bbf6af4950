package export

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/kube"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// imageContext is the prefix of an image in `additional_contexts`.
const imageContext = "docker-image://"

// localRegistry is the prefix under which an exported build finds ddsctl's images. A builder has no pull policy: it
// asks the registry in the name of any image that it lacks.
const localRegistry = "localhost/"

// ownImages keeps Docker Compose from pulling ddsctl's images, and collects what the user has to provide instead.
type ownImages struct {
	run   []string // the images of services
	bases []string // the images that builds use
	lost  kube.Losses
}

// protect returns a service that pulls none of ddsctl's images.
func (o *ownImages) protect(s types.ServiceConfig) types.ServiceConfig {
	if name, own := images.Own(s.Image); own && s.PullPolicy != types.PullPolicyBuild {
		s.PullPolicy, s.PullRefreshAfter = types.PullPolicyNever, ""
		if s.Build == nil {
			o.run = append(o.run, images.Prefix+name)
		}
	}
	if s.Build != nil {
		s.Build = o.protectBuild(s.Name, *s.Build)
	}
	return s
}

func (o *ownImages) protectBuild(service string, build types.BuildConfig) *types.BuildConfig {
	build.CacheFrom = slices.DeleteFunc(slices.Clone(build.CacheFrom), func(source string) bool {
		return slices.ContainsFunc(supply.CacheImages([]string{source}), images.IsOwn)
	})

	bases, err := basesOf(build)
	if err != nil {
		o.lost.Add(service, "build: its Dockerfile cannot be read, so a FROM ddsctl/NAME in it would be pulled")
	}
	contexts := types.Mapping{}
	for _, base := range bases {
		if name, own := images.Own(base); own {
			contexts[images.Prefix+name] = imageContext + images.Prefix + name
		}
	}
	maps.Copy(contexts, build.AdditionalContexts)

	for name, source := range contexts {
		ref, isImage := strings.CutPrefix(source, imageContext)
		if base, own := images.Own(ref); isImage && own {
			image := images.Prefix + base
			contexts[name] = imageContext + localRegistry + image
			o.bases = append(o.bases, image)
			if build.Pull {
				build.Pull = false // the builder would ignore the local image
				o.lost.Add(service, "build.pull: the base images are not refreshed, because one of them is ddsctl's")
			}
		}
	}
	build.AdditionalContexts = contexts
	return &build
}

// platformFlag matches the flag of FROM that chooses a platform.
var platformFlag = lazyre.New(`--platform=\S+`)

// basesOf returns the images that a Dockerfile uses, in any stage and for any platform.
func basesOf(build types.BuildConfig) ([]string, error) {
	text := []byte(build.DockerfileInline)
	if len(text) == 0 {
		file := cmp.Or(build.Dockerfile, "Dockerfile")
		if !filepath.IsAbs(file) {
			file = filepath.Join(build.Context, file)
		}
		var err error
		if text, err = userfile.ReadRegular(file, userfile.Compose); err != nil {
			return nil, err
		}
	}

	plain := types.BuildConfig{Context: build.Context, Args: build.Args}
	plain.DockerfileInline = platformFlag.ReplaceAllString(string(text), "")
	return supply.New(nil, supply.Options{}).Bases(supply.Request{Build: &plain})
}

// steps returns the commands that provide the images.
func (o *ownImages) steps() []string {
	var names []string
	for _, image := range slices.Concat(o.run, o.bases) {
		name, _ := images.Own(image)
		names = append(names, name)
	}
	if len(names) == 0 {
		return nil
	}

	slices.Sort(names)
	steps := []string{fmt.Sprintf("ddsctl's images are never pulled; build them first with `ddsctl image build %s`",
		strings.Join(slices.Compact(names), " "))}
	for _, image := range slices.Compact(slices.Sorted(slices.Values(o.bases))) {
		steps = append(steps, fmt.Sprintf("a build uses %[1]s; provide it with `docker tag %[1]s %[2]s%[1]s`",
			image, localRegistry))
	}
	return steps
}
