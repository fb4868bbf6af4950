// Package supply provides images: it uses them if they are present, otherwise it pulls or builds them.
//
//	s := supply.New(client, supply.Options{})
//	ids, err := s.Ensure(ctx, supply.Requests(project), show)
//	spec.ImageIDs = ids
//
// The source of an image depends on its name:
//
//   - ddsctl/NAME is built from the embedded folder images/NAME, and again when the folder's content changes. It is never pulled. Files
//     that Debian does not package are downloaded first and verified by their SHA-256.
//   - ddsctl/node contains only ddsctl's Linux program, which is usually the running executable (package program). Each build of ddsctl has its own image, called
//     ddsctl/node:HASH (see Reference), so that two of them can use one engine.
//   - debian:trixie-slim is pulled if a registry responds, and otherwise created from Debian packages with mmdebstrap.
//   - Any other image follows its service's pull_policy and `build` section.
//
// An image that another tool has built keeps its names, and is never removed (maker.go).
//
// A registry gets seconds to respond if the image has another source, and minutes if it has none.
package supply

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"sync/atomic"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply/internal/fetch"
	"github.com/ddsctl/ddsctl/runtime/supply/program"
)

// Store contains the methods to query and change an engine's images.
type Store interface {
	Image(ctx context.Context, ref string) (engine.Image, error)
	Images(ctx context.Context, label string) ([]engine.Image, error)
	ImageHistory(ctx context.Context, id string) ([]string, error)
	RemoveImage(ctx context.Context, ref string) error
	Info(ctx context.Context) (engine.Info, error)
}

// Makers contains the methods that add an image to an engine.
type Makers interface {
	PullImage(ctx context.Context, ref string, progress func(engine.ImageProgress)) error
	BuildImage(ctx context.Context, spec engine.BuildSpec, progress func(engine.ImageProgress)) (string, error)
	ImportImage(ctx context.Context, ref string, layer io.Reader, changes []string) (string, error)
	TagImage(ctx context.Context, source, target string) error
}

// Engine contains the engine's methods that this package needs.
type Engine interface {
	Store
	Makers
}

// Base is the image that ddsctl's own images start from.
const Base = "debian:trixie-slim"

// platformPuller is an engine that can pull images for other platforms than its own.
type platformPuller interface {
	PullPlatform(ctx context.Context, ref, platform string, progress func(engine.ImageProgress)) error
}

// Options configure a Supply. The command line uses the zero value.
type Options struct {
	// Folders contains the folders of ddsctl's own images. nil means images.FS().
	Folders fs.FS
	// NodeBinary is the file that becomes /ddsctl in ddsctl/node. "" means DDSCTL_NODE_BINARY, or what Program finds.
	NodeBinary string
	// Program finds the file for ddsctl/node. The zero value starts with the running executable.
	Program program.Finder
	// Bootstrap writes the base image's file system as a tar archive. nil means mmdebstrap.
	Bootstrap func(ctx context.Context, layer io.Writer, say func(line string)) error
	// Fetched downloads and keeps files for images. The zero value uses the user's cache folder.
	Fetched fetch.Store
	// RegistryTimeout is the timeout for a registry's first response. 0 means 5 s if there is another source for the
	// image, and 2 min otherwise.
	RegistryTimeout time.Duration
	// Workers is the maximum number of concurrent builds. 0 means the number of CPUs, at least 2.
	Workers int
	// Address is the address of the engine, and LockDir the folder for locks ("" means lock.Dir()). They are used for
	// locks that prevent two processes from building the same image at the same time.
	Address, LockDir string
	// Now returns the current time. nil means time.Now.
	Now func() time.Time
	// Environment returns an environment variable. nil means os.Getenv.
	Environment func(string) string
}

// Supply provides images. It is safe for concurrent use.
type Supply struct {
	engine  Engine
	options Options
	arch    atomic.Pointer[string] // the engine's architecture, if it is known
	// canBootstrap reports whether this machine can create the base image.
	canBootstrap func() bool
}

// New returns a Supply for an engine.
func New(e Engine, options Options) *Supply {
	if options.Folders == nil {
		options.Folders = images.FS()
	}
	if options.Environment == nil {
		options.Environment = os.Getenv
	}
	if options.Now == nil {
		options.Now = time.Now
	}
	if options.Workers <= 0 {
		options.Workers = max(2, runtime.NumCPU())
	}
	canBootstrap := func() bool { return true }
	if options.Bootstrap == nil {
		canBootstrap = func() bool { return installed(bootstrapTool) }
		options.Bootstrap = debootstrap{environment: options.Environment}.run
	}
	return &Supply{engine: e, options: options, canBootstrap: canBootstrap}
}

// installed reports whether a program is on the PATH.
func installed(name string) bool {
	_, err := exec.LookPath(name)
	return err == nil
}

// Request requests an image.
type Request struct {
	// Ref is the image's name.
	Ref string
	// Policy is a Compose pull_policy: always, missing (or if_not_present, or ""), never, build.
	Policy string
	// Build is the image's `build` section, or nil if there is none. Its paths are absolute, as compose-go returns
	// them.
	Build *types.BuildConfig
	// Secrets contains the secrets that Build refers to, by ID.
	Secrets map[string]types.SecretConfig
	// Platform is the platform of the image, such as linux/amd64. "" means the engine's.
	Platform string
	// Unnamed means that the user did not choose the name, so no registry has the image.
	Unnamed bool
	// Force builds one of ddsctl's own images, or one with a Build section, again even if nothing has changed.
	Force bool
}

// Requests returns the images of a project, sorted and without duplicates. A service with a `build` section and no
// image name gets the name that Docker Compose would give it, PROJECT-SERVICE. The name is also set in the project.
func Requests(project *types.Project) []Request {
	applyOwnTags(project)

	byRef := map[string]Request{}
	for _, name := range project.ServiceNames() {
		service := project.Services[name]
		request := Request{Ref: service.Image, Policy: service.PullPolicy, Platform: service.Platform}
		if policy, _, err := service.GetPullPolicy(); err == nil && policy == types.PullPolicyRefresh {
			request.Policy = types.PullPolicyMissing // images are not refreshed by age
		}
		request.Build, request.Secrets = section(project, service.Build)
		if request.Ref == "" {
			if service.Build == nil {
				continue
			}
			request.Ref, request.Unnamed = imageOf(project, name), true
			service.Image = request.Ref
			project.Services[name] = service
		}
		if other, ok := byRef[request.Ref]; ok {
			request = merge(other, request)
		}
		byRef[request.Ref] = request
	}
	list := make([]Request, 0, len(byRef))
	for _, ref := range slices.Sorted(maps.Keys(byRef)) {
		list = append(list, byRef[ref])
	}
	return list
}

// merge combines the requests of two services that share an image. If one of them can build it, it does so for both.
func merge(a, b Request) Request {
	if a.Build == nil {
		a.Build, a.Secrets = b.Build, b.Secrets
	}
	a.Platform = cmp.Or(a.Platform, b.Platform)
	if a.Policy == "" {
		a.Policy = b.Policy
	}
	a.Force = a.Force || b.Force
	return a
}

// Ensure provides all requested images, in parallel unless they depend on each other, and returns their IDs by
// requested name. progress may be nil and is called by one goroutine at a time.
func (s *Supply) Ensure(ctx context.Context, requests []Request, progress func(engine.ImageProgress)) (map[string]string, error) {
	release, err := s.Hold(ctx) // an unfinished image has no name yet
	if err != nil {
		return nil, err
	}
	defer release()
	c := newCall(s, progress)
	return c.all(ctx, requests)
}

// ID returns the ID of an existing image, or engine.ErrNotFound.
func (s *Supply) ID(ctx context.Context, ref string) (string, error) {
	image, err := s.engine.Image(ctx, ref)
	return image.ID, err
}

// Own is one of ddsctl's own images, as shown by `ddsctl image list`.
type Own struct {
	Name  string `json:"name"`
	Ref   string `json:"ref"`
	State string `json:"state"` // OwnPresent, OwnStale or OwnAbsent
	engine.Image
}

// The states of ddsctl's own images.
const (
	OwnPresent = "present"
	OwnStale   = "stale" // its folder or the executable has changed, so the next use builds it again
	OwnAbsent  = "absent"
)

// List returns the state of the base image and of all of ddsctl's own images.
func (s *Supply) List(ctx context.Context) ([]Own, error) {
	list := make([]Own, 0, 16)
	for _, ref := range s.refs() {
		own, err := s.Describe(ctx, ref)
		if err != nil {
			return nil, err
		}
		list = append(list, own)
	}
	return list, nil
}

func (s *Supply) refs() []string {
	refs := []string{Base, images.Prefix + images.Node}
	for _, name := range images.NamesIn(s.options.Folders) {
		refs = append(refs, images.Prefix+name)
	}
	return refs
}

// All returns requests for all of ddsctl's own images, for `ddsctl image build` without a name.
func (s *Supply) All() []Request {
	var list []Request
	for _, ref := range s.refs() {
		list = append(list, Request{Ref: ref})
	}
	return list
}

// Describe returns the state of an image. Only ddsctl's own images can be stale.
func (s *Supply) Describe(ctx context.Context, ref string) (Own, error) {
	own := Own{Name: ref, Ref: ref, State: OwnAbsent}
	want := ""
	if name, ok := images.Own(ref); ok {
		own.Name = name
		hash, err := s.wantedHash(ctx, name)
		if err != nil {
			hash = "" // there is nothing to compare it with, so any existing image is current
		}
		want = hash
	}
	image, found, err := s.found(ctx, ref)
	if err != nil || !found {
		return own, err
	}
	own.Image, own.State = image, OwnPresent
	if want != "" && image.Labels[engine.LabelImageHash] != want {
		own.State = OwnStale
	}
	return own, nil
}

func (s *Supply) wantedHash(ctx context.Context, name string) (string, error) {
	if name == images.Node {
		binary, err := s.nodeBinary(ctx)
		return binary.hash, err
	}
	folder, err := s.folder(name)
	if err != nil {
		return "", err
	}
	return hashOf(folder)
}

func unknownImage(name string, known []string) error {
	return fmt.Errorf("ddsctl has no image %q; its images are %v", name, known)
}
