package supply

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
)

// imageContext is the prefix of an image in `additional_contexts`.
const imageContext = "docker-image://"

// section returns a `build` section that does not refer to other parts of the project, and its secrets by ID.
func section(project *types.Project, b *types.BuildConfig) (*types.BuildConfig, map[string]types.SecretConfig) {
	if b == nil {
		return nil, nil
	}
	own := *b
	own.AdditionalContexts = maps.Clone(b.AdditionalContexts)
	for name, source := range own.AdditionalContexts {
		if service, ok := strings.CutPrefix(source, types.ServicePrefix); ok {
			own.AdditionalContexts[name] = imageContext + imageOf(project, service)
		}
	}
	var secrets map[string]types.SecretConfig
	for _, ref := range b.Secrets {
		if secrets == nil {
			secrets = map[string]types.SecretConfig{}
		}
		secret := project.Secrets[ref.Source]
		if secret.Environment != "" {
			secret.Content = project.Environment[secret.Environment]
		}
		secrets[cmp.Or(ref.Target, ref.Source)] = secret
	}
	return &own, secrets
}

// inlineDockerfile is the file name for a Dockerfile that is not in the build context.
const inlineDockerfile = ".ddsctl.Dockerfile"

// specOf translates a `build` section. It returns an error for unsupported keys.
func (c *call) specOf(r Request) (engine.BuildSpec, error) {
	b := r.Build
	if b.Privileged || len(b.Entitlements) > 0 {
		return engine.BuildSpec{}, hint.Wrap(errors.New("`build` has privileged or entitlements, which the engine does not offer"),
			"build the image with `docker buildx build` and set `image:` to its name")
	}
	spec := engine.BuildSpec{Tag: r.Ref, Args: map[string]string{}, Target: b.Target, Network: b.Network,
		NoCache: b.NoCache || r.Force, Labels: maps.Clone(map[string]string(b.Labels)), MoreTags: b.Tags, ExtraHosts: b.ExtraHosts.AsList(":"),
		ShmSize: int64(b.ShmSize), Pull: b.Pull, Platform: r.Platform, Ulimits: b.Ulimits,
		CacheFrom: slices.DeleteFunc(CacheImages(b.CacheFrom), images.IsOwn),
		Contexts:  map[string]fs.FS{}, Secrets: map[string][]byte{}, SSH: map[string]string{}}
	if spec.Labels == nil {
		spec.Labels = map[string]string{}
	}
	for name, value := range b.Args {
		if value != nil {
			spec.Args[name] = *value
		} else if value := c.options.Environment(name); value != "" {
			spec.Args[name] = value
		}
	}
	for _, key := range b.SSH {
		spec.SSH[cmp.Or(key.ID, "default")] = key.Path
	}
	for id, secret := range r.Secrets {
		spec.Secrets[id] = []byte(secret.Content)
		if secret.File != "" {
			content, err := userfile.ReadRegular(secret.File, userfile.Compose)
			if err != nil {
				return engine.BuildSpec{}, fmt.Errorf("build secret %s: %w", id, err)
			}
			spec.Secrets[id] = content
		}
	}
	return spec, useContexts(&spec, b)
}

// useContexts sets the build's Dockerfile and its folders.
func useContexts(spec *engine.BuildSpec, b *types.BuildConfig) error {
	replacements := extension.Replacements(b)
	folder, err := contextOf(b.Context, replacements)
	if err != nil {
		return hint.Wrap(err, "`build.context` must be a folder on this machine")
	}
	spec.Dockerfile = filepath.ToSlash(cmp.Or(b.Dockerfile, "Dockerfile"))
	if filepath.IsAbs(b.Dockerfile) {
		if inside, err := filepath.Rel(b.Context, b.Dockerfile); err == nil {
			spec.Dockerfile = filepath.ToSlash(inside)
		}
	}
	text := []byte(b.DockerfileInline)
	if len(text) == 0 {
		file := filepath.Join(b.Context, filepath.FromSlash(spec.Dockerfile))
		if text, err = userfile.ReadRegular(cmp.Or(replacements[file], file), userfile.Compose); err != nil {
			return hint.Wrap(fmt.Errorf("read the Dockerfile %s: %w", spec.Dockerfile, err), "`build.dockerfile` is relative to the folder %s", b.Context)
		}
	}
	if folder.keep, err = ReadDockerignore(folder.FS, spec.Dockerfile); err != nil {
		return fmt.Errorf("read .dockerignore: %w", err)
	}
	images := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(b.AdditionalContexts)) {
		source := b.AdditionalContexts[name]
		if image, ok := strings.CutPrefix(source, imageContext); ok {
			images[strings.ToLower(name)] = image
			continue
		}
		more, err := contextOf(source, replacements)
		if err == nil {
			more.keep, err = ReadDockerignore(more.FS, "")
		}
		if err != nil {
			return fmt.Errorf("additional context %s: %w", name, err)
		}
		hash, err := hashOf(more)
		if err != nil {
			return fmt.Errorf("additional context %s: %w", name, err)
		}
		ref := fmt.Sprintf("ddsctl-context:%x", sha256.Sum256([]byte(hash+name+spec.Tag)))
		images[strings.ToLower(name)], spec.Contexts[ref] = ref, more
	}
	if len(images) > 0 || b.DockerfileInline != "" || !fs.ValidPath(spec.Dockerfile) {
		spec.Dockerfile = inlineDockerfile
		folder.extra = &extraFile{inlineDockerfile, withImages(text, images)}
	}
	spec.Context = folder
	return nil
}

func contextOf(dir string, replacements map[string]string) (buildContext, error) {
	info, err := os.Stat(dir)
	if err == nil && !info.IsDir() {
		err = errors.New("not a folder")
	}
	if err != nil {
		return buildContext{}, fmt.Errorf("build context %s: %w", dir, err)
	}
	if len(replacements) > 0 {
		return buildContext{FS: replacedFolder{os.DirFS(dir), dir, replacements}}, nil
	}
	return buildContext{FS: os.DirFS(dir)}, nil
}

// CacheImages returns the images in `cache_from`, which the engine can read. It leaves out other kinds of caches.
func CacheImages(from []string) []string {
	var refs []string
	for _, source := range from {
		if !strings.Contains(source, "=") {
			refs = append(refs, source)
			continue
		}
		fields := map[string]string{}
		for field := range strings.SplitSeq(source, ",") {
			name, value, _ := strings.Cut(field, "=")
			fields[name] = value
		}
		if fields["type"] == "registry" && fields["ref"] != "" {
			refs = append(refs, fields["ref"])
		}
	}
	return refs
}
