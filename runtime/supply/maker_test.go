package supply_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/extension"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// sharedEngine is an engine in which ddsctl and another tool build images. own is one of ddsctl's own images, and app
// is the name of a project's image, which derives from it.
type sharedEngine struct {
	supply.Engine
	t        *testing.T
	supply   *supply.Supply
	folders  fstest.MapFS
	own, app string
	dir      string
	version  int
}

func newSharedEngine(t *testing.T, e supply.Engine) *sharedEngine {
	name := fmt.Sprintf("maker-test-%d", os.Getpid())
	s := &sharedEngine{Engine: e, t: t, own: "ddsctl/" + name, app: name + ":dev", dir: t.TempDir()}
	s.folders = fstest.MapFS{
		name + "/Dockerfile": {Data: []byte("FROM scratch\nLABEL ddsctl.image=" + name + "\nCOPY files/a /a\n")},
		name + "/files/a":    {Data: []byte(t.Name())},
	}
	s.supply = supply.New(e, supply.Options{Folders: s.folders, LockDir: t.TempDir()})
	s.write("Dockerfile", "FROM "+s.own+"\nCOPY version /version\n")
	s.edit()

	t.Cleanup(func() { s.removeAll(name) })
	s.ensure(supply.Request{Ref: s.own})
	return s
}

// removeAll removes the images that the test has made. An image can go only after those that derive from it.
func (s *sharedEngine) removeAll(name string) {
	ctx := context.Background()
	for range 5 {
		all, err := s.Images(ctx, engine.LabelImage)
		require.NoError(s.t, err)
		for _, image := range all {
			if strings.Contains(image.Labels[engine.LabelImage], name) {
				for _, ref := range append(image.Tags, image.ID) {
					_ = s.RemoveImage(ctx, ref)
				}
			}
		}
	}
}

func (s *sharedEngine) write(name, text string) {
	require.NoError(s.t, os.WriteFile(filepath.Join(s.dir, name), []byte(text), 0o600))
}

// edit changes the project's folder.
func (s *sharedEngine) edit() {
	s.version++
	s.write("version", fmt.Sprint(s.t.Name(), s.version))
}

// editOwn changes the folder of ddsctl's own image.
func (s *sharedEngine) editOwn() {
	file := s.folders[strings.TrimPrefix(s.own, "ddsctl/")+"/files/a"]
	file.Data = append(file.Data, '+')
}

func (s *sharedEngine) request() supply.Request {
	labels := types.Labels{"org.example.team": "shop"}
	return supply.Request{Ref: s.app, Build: &types.BuildConfig{Context: s.dir, Labels: labels}}
}

func (s *sharedEngine) ensure(r supply.Request) (id string) {
	ids, err := s.supply.Ensure(s.t.Context(), []supply.Request{r}, nil)
	require.NoError(s.t, err)
	return ids[r.Ref]
}

// build builds an image without a seal, as another tool does. It may still have ddsctl's labels.
func (s *sharedEngine) build(ref, dockerfile string, labels map[string]string) (id string) {
	s.edit()
	files := fstest.MapFS{"Dockerfile": {Data: []byte(dockerfile)}, "version": {Data: fmt.Append(nil, s.version)}}
	_, err := s.BuildImage(s.t.Context(), engine.BuildSpec{Tag: ref, Context: files, Labels: labels}, nil)
	require.NoError(s.t, err)
	return s.id(ref)
}

func (s *sharedEngine) derive(ref, base string) (id string) {
	return s.build(ref, "FROM "+base+"\nCOPY version /theirs\n", nil)
}

// id returns the ID of an image, or "" if it does not exist.
func (s *sharedEngine) id(ref string) string {
	id, _ := s.supply.ID(s.t.Context(), ref)
	return id
}

func (s *sharedEngine) removeApp() {
	isApp := func(ref string) bool { return ref == s.app }
	require.NoError(s.t, supply.RemoveImages(s.t.Context(), s.Engine, isApp))
}

var makerCases = map[string]func(t *testing.T, s *sharedEngine){
	"ddsctl replaces and removes what it has built": func(t *testing.T, s *sharedEngine) {
		first := s.ensure(s.request())
		s.edit()
		second := s.ensure(s.request())
		require.NotEqual(t, first, second)
		require.Empty(t, s.id(first))

		s.removeApp()
		require.Empty(t, s.id(second))
	},
	"an image that derives from one of ddsctl's is used as it is": func(t *testing.T, s *sharedEngine) {
		theirs := s.derive(s.app, s.own)
		require.Equal(t, theirs, s.ensure(s.request()))
		require.Equal(t, theirs, s.id(s.app))
	},
	"so is one that has taken the name of its base": func(t *testing.T, s *sharedEngine) {
		s.ensure(s.request())
		theirs := s.build(s.app, "FROM "+s.app+"\nLABEL only=this\n", nil)
		require.Equal(t, theirs, s.ensure(s.request()))

		s.removeApp()
		require.Equal(t, theirs, s.id(s.app))
	},
	"derived images without a name stay": func(t *testing.T, s *sharedEngine) {
		s.ensure(s.request())
		ofOwn := s.derive(s.app+"-theirs", s.own)
		ofApp := s.derive(s.app+"-theirs", s.app)
		s.derive(s.app+"-theirs", s.own)

		s.editOwn()
		s.ensure(s.request())
		s.removeApp()
		require.Equal(t, ofOwn, s.id(ofOwn))
		require.Equal(t, ofApp, s.id(ofApp))
	},
	"a further name moves only from ddsctl's image": func(t *testing.T, s *sharedEngine) {
		theirs := s.derive(s.app+"-theirs", s.own)
		r := s.request()
		r.Build.Tags = []string{s.app + "-theirs", s.app + "-free"}
		s.ensure(r)
		s.edit()
		built := s.ensure(r)
		require.Equal(t, theirs, s.id(s.app+"-theirs"))
		if _, isFake := s.Engine.(*fake.Engine); !isFake { // it ignores further names
			require.Equal(t, built, s.id(s.app+"-free"))
		}
	},
	"a service that must be built gets another name": func(t *testing.T, s *sharedEngine) {
		requested := func() supply.Request {
			service := types.ServiceConfig{Name: "app"}
			service.Image, service.Build, service.PullPolicy = s.app, s.request().Build, types.PullPolicyBuild
			project := &types.Project{Name: strings.TrimSuffix(s.app, ":dev"), Services: types.Services{"app": service}}
			require.NoError(t, s.supply.AvoidForeign(t.Context(), project))
			return supply.Requests(project)[0]
		}
		require.Equal(t, s.app, requested().Ref)

		theirs := s.derive(s.app, s.own)
		r := requested()
		require.Contains(t, r.Ref, extension.OwnRepository(strings.TrimSuffix(s.app, ":dev")))
		require.NotEqual(t, theirs, s.ensure(r))
		require.Equal(t, theirs, s.id(s.app))
	},
	"a name of ddsctl's own is not taken from another tool's image": func(t *testing.T, s *sharedEngine) {
		other := s.ensure(s.request())
		theirs := s.derive(s.own, s.own)
		s.editOwn()
		_, err := s.supply.Ensure(t.Context(), refs(s.own), nil)
		require.ErrorContains(t, err, "another tool has built it")
		require.Contains(t, hint.Of(err), "docker tag "+s.own)
		require.ErrorContains(t, s.supply.Tag(t.Context(), other, s.own), "another tool has built it")
		require.Equal(t, theirs, s.id(s.own))
	},
	"the images of an earlier ddsctl are updated and not removed": func(t *testing.T, s *sharedEngine) {
		for label, r := range map[string]supply.Request{
			s.app: s.request(), strings.TrimPrefix(s.own, "ddsctl/"): {Ref: s.own},
		} {
			labels := map[string]string{engine.LabelImage: label, engine.LabelImageHash: "earlier"}
			earlier := s.build(r.Ref, "FROM "+s.own+"\nCOPY version /earlier\n", labels)
			require.NotEqual(t, earlier, s.ensure(r))
			require.Equal(t, earlier, s.id(earlier))
		}
	},
}

func TestOnlyImagesThatDdsctlHasBuiltAreReplacedOrRemoved(t *testing.T) {
	for name, test := range makerCases {
		t.Run(name, func(t *testing.T) { test(t, newSharedEngine(t, fake.New(fake.Options{}))) })
	}
}

func TestPruneLeavesDerivedImagesWithoutAName(t *testing.T) {
	s := newSharedEngine(t, fake.New(fake.Options{}))
	replaced := s.ensure(s.request())
	theirs := s.derive(s.app, s.app)
	s.derive(s.app, s.own)

	removed, err := s.supply.Prune(t.Context())
	require.NoError(t, err)
	require.Equal(t, 1, removed)
	require.Empty(t, s.id(replaced))
	require.Equal(t, theirs, s.id(theirs))
}
