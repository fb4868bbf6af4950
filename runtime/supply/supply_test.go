package supply_test

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

func TestOwnImagesAreBuiltOnTheBaseAndEachOnce(t *testing.T) {
	b := newBench(t)
	b.remote["debian:trixie-slim"] = true
	ids, err := b.ensure(t.Context(), refs("ddsctl/redis", "ddsctl/proxy", "ddsctl/redis")...)
	require.NoError(t, err)
	require.Len(t, ids, 2)
	require.Equal(t, []string{"ddsctl/proxy built", "ddsctl/redis built", "debian:trixie-slim pulled"}, b.ready())
	calls := b.made()
	require.Equal(t, "pull docker.io/library/debian:trixie-slim", calls[0])
	require.Len(t, calls, 3, "%v", calls)

	again, err := b.ensure(t.Context(), refs("ddsctl/redis", "ddsctl/proxy")...)
	require.NoError(t, err)
	require.Equal(t, ids, again)
	require.Equal(t, []string{"ddsctl/proxy present", "ddsctl/redis present"}, b.ready())
	require.Len(t, b.made(), 3, "nothing is asked for that is there")
}

func TestASharedFileIsInTheBuildAndChangesTheImage(t *testing.T) {
	b := newBench(t, "debian:trixie-slim")
	b.change("redis/shared.txt", "proxy/files/p.yml\n")
	var seen []string
	b.build = func(_ context.Context, spec engine.BuildSpec) error {
		text, err := fs.ReadFile(spec.Context, "shared/p.yml")
		seen = append(seen, string(text))
		return err
	}

	for _, text := range []string{"old", "old", "new"} {
		b.change("proxy/files/p.yml", text)
		_, err := b.ensure(t.Context(), refs("ddsctl/redis")...)
		require.NoError(t, err)
	}

	require.Equal(t, []string{"old", "new"}, seen)
}

func TestAChangedFolderIsBuiltAgainAndTheOldImageGoes(t *testing.T) {
	for _, path := range []string{"proxy/Dockerfile", "proxy/files/p.yml", "proxy/files/new"} {
		t.Run(path, func(t *testing.T) {
			b := newBench(t, "debian:trixie-slim")
			before, err := b.ensure(t.Context(), refs("ddsctl/proxy")...)
			require.NoError(t, err)
			b.change(path, "FROM debian:trixie-slim\n# changed\n")
			after, err := b.ensure(t.Context(), refs("ddsctl/proxy")...)
			require.NoError(t, err)
			require.Equal(t, []string{"ddsctl/proxy built", "debian:trixie-slim present"}, b.ready())
			require.NotEqual(t, before, after)
			require.Contains(t, b.made(), "remove "+before["ddsctl/proxy"])
		})
	}
	t.Run("but not for its README", func(t *testing.T) {
		b := newBench(t, "debian:trixie-slim")
		_, err := b.ensure(t.Context(), refs("ddsctl/redis")...)
		require.NoError(t, err)
		b.change("redis/README.md", "# more words\n")
		_, err = b.ensure(t.Context(), refs("ddsctl/redis")...)
		require.NoError(t, err)
		require.Equal(t, []string{"ddsctl/redis present"}, b.ready())
	})
	t.Run("an image that a container uses stays", func(t *testing.T) {
		b := newBench(t, "debian:trixie-slim")
		before, err := b.ensure(t.Context(), refs("ddsctl/redis")...)
		require.NoError(t, err)
		b.inUse[before["ddsctl/redis"]] = true
		b.change("redis/Dockerfile", "FROM debian:trixie-slim\nUSER redis\n")
		_, err = b.ensure(t.Context(), refs("ddsctl/redis")...)
		require.NoError(t, err)
		require.Len(t, b.loose, 1)

		b.inUse = map[string]bool{}
		removed, err := supply.New(b.shelf, b.options).Prune(t.Context())
		require.NoError(t, err)
		require.Equal(t, 1, removed)
		require.Empty(t, b.loose)
	})
}

func TestOwnImagesAreNeverAskedOfARegistry(t *testing.T) {
	b := newBench(t, "debian:trixie-slim")
	b.remote["ddsctl/redis:latest"] = true
	_, err := b.ensure(t.Context(), supply.Request{Ref: "ddsctl/redis", Policy: "always"})
	require.NoError(t, err)
	require.Equal(t, []string{"build ddsctl/redis"}, b.made())

	_, err = b.ensure(t.Context(), refs("ddsctl/redix")...)
	require.ErrorContains(t, err, `no image "redix"; its images are [proxy redis node]`)
	require.NotEmpty(t, hint.Of(err))
}

func TestABuildNeverAsksARegistryForOwnImages(t *testing.T) {
	b := newBench(t, "debian:trixie-slim")
	b.remote["busybox:latest"] = true
	b.build = func(_ context.Context, spec engine.BuildSpec) error {
		if spec.Pull {
			return errors.New("the builder would pull every image")
		}
		if len(spec.CacheFrom) > 0 {
			return errors.New("the builder would take layers from a registry")
		}
		return nil
	}
	r := supply.Request{Ref: "app", Unnamed: true, Build: folderWith(t, "FROM busybox\nRUN --mount=from=ddsctl/redis,target=/r true\n")}
	r.Build.Pull, r.Build.CacheFrom = true, []string{"docker.io/ddsctl/redis"}
	_, err := b.ensure(t.Context(), r)
	require.NoError(t, err)
	require.Equal(t, []string{"build ddsctl/redis", "pull docker.io/library/busybox:latest", "build app"}, b.made())

	r.Platform = "linux/amd64"
	_, err = b.ensure(t.Context(), r)
	require.NoError(t, err)
	r.Platform = "linux/arm64"
	_, err = b.ensure(t.Context(), r)
	require.ErrorContains(t, err, "ddsctl/redis for linux/arm64")
	require.Contains(t, hint.Of(err), "platform")
}

func TestWhereNoRegistryAnswersTheBaseIsMade(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t)
		b.silent = []string{"docker.io/"}
		begin := time.Now()
		_, err := b.ensure(t.Context(), refs("ddsctl/redis", "ddsctl/proxy")...)
		require.NoError(t, err)
		require.Equal(t, 5*time.Second, time.Since(begin), "given up in seconds")
		require.Contains(t, b.ready(), "debian:trixie-slim bootstrapped")
		require.Equal(t, 1, strings.Count(strings.Join(b.made(), "\n"), "pull"), "and asked once")
		var words []string
		for _, p := range b.said {
			if p.Stage == engine.StageBootstrap {
				words = append(words, p.Text)
			}
		}
		require.Equal(t, []string{"cannot be pulled (registry docker.io: no response within 5s); creating it from Debian packages", "I: installing"}, words)
	})
}

func TestABaseThatIsThereServesWhereItCannotBePulledAnew(t *testing.T) {
	b := newBench(t, "debian:trixie-slim")
	always := supply.Request{Ref: "debian:trixie-slim", Policy: "always"}
	_, err := b.ensure(t.Context(), always)
	require.NoError(t, err)
	require.Equal(t, []string{"debian:trixie-slim present"}, b.ready())
	b.remote["debian:trixie-slim"] = true
	_, err = b.ensure(t.Context(), always)
	require.NoError(t, err)
	require.Equal(t, []string{"debian:trixie-slim pulled"}, b.ready())
	b.remote = map[string]bool{}
	forced := supply.Request{Ref: "debian:trixie-slim", Force: true}
	_, err = b.ensure(t.Context(), forced)
	require.NoError(t, err)
	require.Equal(t, []string{"debian:trixie-slim present"}, b.ready(), "ddsctl has not created this one")
	b.put(supply.Base, map[string]string{engine.LabelImage: supply.Base})
	_, err = b.ensure(t.Context(), forced)
	require.NoError(t, err)
	require.Equal(t, []string{"debian:trixie-slim bootstrapped"}, b.ready(), "unless that is what was asked for")
}

func TestARegistryThatDoesNotAnswerIsAskedOnceInACall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t)
		b.silent = []string{"registry.example/"}
		b.options.Workers = 1
		begin := time.Now()
		// Each of them can be built, so all are tried, one after another.
		var requests []supply.Request
		for _, name := range []string{"a", "b", "c"} {
			requests = append(requests, supply.Request{Ref: "registry.example/" + name, Build: folderWith(t, "FROM scratch\n")})
		}
		_, err := b.ensure(t.Context(), requests...)
		require.NoError(t, err)
		require.Equal(t, 5*time.Second, time.Since(begin))
		pulls := 0
		for _, call := range b.made() {
			if strings.HasPrefix(call, "pull") {
				pulls++
			}
		}
		require.Equal(t, 1, pulls)
	})
}

func TestAnImageThatCannotBeHadSaysWhatWasTried(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t)
		b.silent = []string{"docker.io/"}
		begin := time.Now()
		_, err := b.ensure(t.Context(), refs("redis:7")...)
		require.EqualError(t, err,
			"image redis:7 is not on this machine and cannot be pulled: registry docker.io: no response within 2m0s")
		require.Contains(t, hint.Of(err), "`docker pull redis:7`")
		require.Contains(t, hint.Of(err), "docker load")
		require.Equal(t, 2*time.Minute, time.Since(begin), "more patience where there is no other way")
	})
}

func TestPullPolicies(t *testing.T) {
	const ref = "cache:1"
	for _, c := range []struct {
		name            string
		policy          string
		present, remote bool
		build           bool
		want            string // how it was provided, or a part of the error
	}{
		{name: "missing and present", present: true, remote: true, want: "present"},
		{name: "missing and in the registry", remote: true, want: "pulled"},
		{name: "in no registry, with a build section", build: true, want: "built"},
		{name: "nowhere", want: "cannot be pulled: pull image docker.io/library/cache:1: not found"},
		{name: "always", policy: "always", present: true, remote: true, want: "pulled"},
		{name: "always, and not in the registry", policy: "always", present: true, want: "manifest unknown"},
		{name: "always, with a build section", policy: "always", build: true, want: "built"},
		{name: "never and present", policy: "never", present: true, want: "present"},
		{name: "never and absent", policy: "never", remote: true, want: "its pull_policy is never"},
		{name: "never and absent, with a build section", policy: "never", remote: true, build: true, want: "built"},
		{name: "build", policy: "build", present: true, remote: true, build: true, want: "built"},
		{name: "build without a section", policy: "build", remote: true, want: "no `build` section"},
		{name: "if_not_present", policy: "if_not_present", present: true, want: "present"},
		{name: "weekly", policy: "weekly", present: true, want: `pull_policy "weekly" is not supported`},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := newBench(t)
			if c.present {
				b.put(ref, nil)
			}
			b.remote[ref] = c.remote
			r := supply.Request{Ref: ref, Policy: c.policy}
			if c.build {
				r.Build = folderWith(t, "FROM scratch\n")
			}
			_, err := b.ensure(t.Context(), r)
			if err != nil {
				require.ErrorContains(t, err, c.want)
				require.NotEmpty(t, hint.Of(err))
				return
			}
			require.Equal(t, []string{ref + " " + c.want}, b.ready())
		})
	}
}

// folderWith returns a build section whose folder contains the given Dockerfile.
func folderWith(t *testing.T, dockerfile string) *types.BuildConfig {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "Dockerfile"), []byte(dockerfile), 0o600))
	return &types.BuildConfig{Context: dir}
}

func TestABuildSectionIsFollowedWhenItChanges(t *testing.T) {
	b := newBench(t, "debian:trixie-slim")
	section := folderWith(t, "ARG V=1\nFROM golang:$V AS build\nFROM debian:trixie-slim\nCOPY --from=build /a /a\nCOPY --from=busybox /b /b\n")
	r := supply.Request{Ref: "app", Build: section, Unnamed: true}
	_, err := b.ensure(t.Context(), r)
	require.NoError(t, err)
	require.Equal(t, []string{"app built", "debian:trixie-slim present"}, b.ready(), "the builder fetches the other images")

	_, err = b.ensure(t.Context(), r)
	require.NoError(t, err)
	require.Equal(t, []string{"app present"}, b.ready())

	for name, change := range map[string]func(){
		"a file": func() {
			require.NoError(t, os.WriteFile(filepath.Join(section.Context, "main.go"), []byte("package main"), 0o600))
		},
		"an argument": func() { value := "1"; section.Args = types.MappingWithEquals{"V": &value} },
		"the stage":   func() { section.Target = "build" },
	} {
		change()
		_, err = b.ensure(t.Context(), r)
		require.NoError(t, err, name)
		require.Contains(t, b.ready(), "app built", name)
	}

	r.Force = true
	_, err = b.ensure(t.Context(), r)
	require.NoError(t, err)
	require.Contains(t, b.ready(), "app built")
}

func TestABuildSectionReachesTheEngine(t *testing.T) {
	b := newBench(t, "debian:trixie-slim", "p-tools", "old:3")
	dir := t.TempDir()
	for name, text := range map[string]string{"docker/Dockerfile": "FROM Base AS one\nCOPY --from=more /a /a\nRUN --mount=type=bind,from=tools,target=/t cat /t/b\nFROM other\nCOPY --from=one /a /a\n",
		"app/main.go": "package main", "more/a": "1", "pw": "hush"} {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	project := &types.Project{Name: "p", Environment: types.Mapping{"TOKEN": "t"}, Secrets: types.Secrets{"pw": {File: filepath.Join(dir, "pw")}, "token": {Environment: "TOKEN"}},
		Services: types.Services{}}
	tools := types.ServiceConfig{Name: "tools"}
	tools.Image, tools.PullPolicy = "p-tools", "daily"
	project.Services["tools"] = tools
	app := types.ServiceConfig{Name: "app",
		Platform: "linux/arm64",
		Build: &types.BuildConfig{Context: filepath.Join(dir, "app"), Dockerfile: "../docker/Dockerfile",
			SSH:       types.SSHConfig{{ID: "default"}},
			Secrets:   []types.ServiceSecretConfig{{Source: "pw"}, {Source: "token", Target: "npm"}},
			CacheFrom: types.StringList{"old:3", "type=registry,ref=old:4", "type=gha"},
			AdditionalContexts: types.Mapping{"base": "docker-image://debian:trixie-slim",
				"more": filepath.Join(dir, "more"), "tools": "service:tools", "other": "docker-image://old:3"}}}
	project.Services["app"] = app
	var spec engine.BuildSpec
	b.build = func(_ context.Context, s engine.BuildSpec) error { spec = s; return nil }
	_, err := b.ensure(t.Context(), supply.Requests(project)...)
	require.NoError(t, err)
	require.Equal(t, "linux/arm64", spec.Platform)
	require.Equal(t, map[string][]byte{"pw": []byte("hush"), "npm": []byte("t")}, spec.Secrets)
	require.Equal(t, map[string]string{"default": ""}, spec.SSH)
	require.Equal(t, []string{"old:3", "old:4"}, spec.CacheFrom)
	require.Len(t, spec.Contexts, 1)
	text, err := fs.ReadFile(spec.Context, spec.Dockerfile)
	require.NoError(t, err)
	for ref, folder := range spec.Contexts {
		content, err := fs.ReadFile(folder, "a")
		require.NoError(t, err)
		require.Equal(t, "1", string(content))
		require.Equal(t, "FROM debian:trixie-slim AS one\nCOPY --from="+ref+" /a /a\nRUN --mount=type=bind,from=p-tools,target=/t cat /t/b\nFROM old:3\nCOPY --from=one /a /a\n", string(text))
	}
}

func TestAnImageThatSomebodyElseBuiltIsLeftAsItIs(t *testing.T) {
	b := newBench(t, "app")
	_, err := b.ensure(t.Context(), supply.Request{Ref: "app", Build: folderWith(t, "FROM scratch\n")})
	require.NoError(t, err)
	require.Equal(t, []string{"app present"}, b.ready())
}

func TestWhatABuildSectionAsksInVainIsRefused(t *testing.T) {
	b := newBench(t)
	for want, section := range map[string]*types.BuildConfig{
		"`build` has privileged":                {Context: t.TempDir(), Privileged: true},
		"`build` has privileged or entitlement": {Context: t.TempDir(), Entitlements: []string{"network.host"}},
		"build context /nowhere":                {Context: "/nowhere"},
		"read the Dockerfile Dockerfile: open ": {Context: t.TempDir()},
	} {
		_, err := b.ensure(t.Context(), supply.Request{Ref: "app", Build: section, Unnamed: true})
		require.ErrorContains(t, err, want)
		require.NotEmpty(t, hint.Of(err))
	}
}

func TestImagesThatStartFromOneAnotherAreAnErrorAndNotAStandstill(t *testing.T) {
	b := newBench(t)
	_, err := b.ensure(t.Context(),
		supply.Request{Ref: "a", Unnamed: true, Build: folderWith(t, "FROM b\n")},
		supply.Request{Ref: "b", Unnamed: true, Build: folderWith(t, "FROM a\n")},
		supply.Request{Ref: "c", Unnamed: true, Build: folderWith(t, "FROM c\n")})
	require.ErrorContains(t, err, "depends on itself")
}

func TestImagesAreBuiltAtTheSameTimeWithinABound(t *testing.T) {
	b := newBench(t)
	b.options.Workers = 2
	b.making = make(chan struct{})
	var requests []supply.Request
	for _, name := range []string{"a", "b", "c", "d"} {
		requests = append(requests, supply.Request{Ref: name, Unnamed: true, Build: folderWith(t, "FROM scratch\n")})
	}
	var wg sync.WaitGroup
	wg.Go(func() {
		_, err := b.ensure(t.Context(), requests...)
		require.NoError(t, err)
	})
	for range requests {
		b.making <- struct{}{}
	}
	wg.Wait()
	require.LessOrEqual(t, b.peak, 2)
}

func TestAFailedBuildLeavesNoLayersAndEndsTheOthers(t *testing.T) {
	b := newBench(t, "debian:trixie-slim")
	b.build = func(ctx context.Context, spec engine.BuildSpec) error {
		if spec.Tag == "ddsctl/redis" {
			return errors.New("apt-get: no network")
		}
		<-ctx.Done()
		return ctx.Err()
	}
	_, err := b.ensure(t.Context(), refs("ddsctl/redis", "ddsctl/proxy")...)
	require.ErrorContains(t, err, "apt-get: no network")
	require.Contains(t, hint.Of(err), "ddsctl image build redis")
	require.Empty(t, b.loose)
}

func TestAnInterruptedBuildDoesNotBlameItsFolder(t *testing.T) {
	b := newBench(t)
	ctx, interrupt := context.WithCancel(t.Context())
	b.build = func(context.Context, engine.BuildSpec) error {
		interrupt()
		return ctx.Err()
	}

	_, err := b.ensure(ctx, supply.Request{Ref: "app", Unnamed: true, Build: folderWith(t, "FROM scratch\n")})
	require.ErrorIs(t, err, context.Canceled)
	require.Empty(t, hint.Of(err))
}

func TestAFullDiskSaysHowToFreeSome(t *testing.T) {
	b := newBench(t, "debian:trixie-slim")
	b.build = func(context.Context, engine.BuildSpec) error {
		return errors.New("write /var/lib: no space left on device")
	}
	_, err := b.ensure(t.Context(), refs("ddsctl/redis")...)
	require.Contains(t, hint.Of(err), "docker system df")
}

func TestABootstrapThatFailsGivesBothReasons(t *testing.T) {
	b := newBench(t)
	b.options.Bootstrap = func(_ context.Context, layer io.Writer, _ func(string)) error {
		_, _ = layer.Write(make([]byte, 10))
		return hint.Wrap(errors.New("mmdebstrap is not installed"), "install it")
	}
	_, err := b.ensure(t.Context(), refs("ddsctl/redis")...)
	require.ErrorContains(t, err, "mmdebstrap is not installed")
	require.ErrorContains(t, err, "cannot be pulled")
	require.NotContains(t, slices.Collect(keys(b.shelf)), "debian:trixie-slim")
}

func keys(s *shelf) func(func(string) bool) {
	return func(yield func(string) bool) {
		for tag := range s.images {
			if !yield(tag) {
				return
			}
		}
	}
}

func TestRequestsListsEachImageOnce(t *testing.T) {
	section := &types.BuildConfig{Context: "/src"}
	project := &types.Project{Name: "p", Services: types.Services{}}
	for name, what := range map[string]struct {
		image, policy string
		build         *types.BuildConfig
	}{
		"cache":  {image: "ddsctl/redis"},
		"cache2": {image: "ddsctl/redis", policy: "never"},
		"web":    {image: "web:1", build: section},
		"web2":   {image: "web:1"},
		"job":    {build: section},
	} {
		service := types.ServiceConfig{Name: name}
		service.Image, service.PullPolicy, service.Build = what.image, what.policy, what.build
		project.Services[name] = service
	}
	require.Equal(t, []supply.Request{
		{Ref: "ddsctl/redis", Policy: "never"},
		{Ref: "p-job", Build: section, Unnamed: true},
		{Ref: "web:1", Build: section},
	}, supply.Requests(project))
	require.Equal(t, "p-job", project.Services["job"].Image)
}

func TestListTellsWhatIsThereAndWhatHasChanged(t *testing.T) {
	b := newBench(t, "debian:trixie-slim")
	b.options.NodeBinary = "/proc/self/no-such-file"
	_, err := b.ensure(t.Context(), refs("ddsctl/proxy")...)
	require.NoError(t, err)
	states := func() map[string]string {
		list, err := supply.New(b.shelf, b.options).List(t.Context())
		require.NoError(t, err)
		states := map[string]string{}
		for _, own := range list {
			states[own.Name] = own.State
		}
		return states
	}
	require.Equal(t, map[string]string{"debian:trixie-slim": supply.OwnPresent, "node": supply.OwnAbsent, "proxy": supply.OwnPresent, "redis": supply.OwnAbsent}, states())
	b.change("proxy/files/p.yml", "c: d\n")
	require.Equal(t, supply.OwnStale, states()["proxy"])
}
