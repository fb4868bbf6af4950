package manifest

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/docker/go-units"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/kube"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// claimed is the size of a claim for a volume of unknown size.
const claimed = "1Gi"

// largestConfig is the maximum size of data in a ConfigMap, with room for its other fields.
const largestConfig = 900 << 10

// mounts adds volumes, tmpfs mounts, configs and secrets to a container.
func (w *writer) mounts(p *pod, c *kube.Container, s types.ServiceConfig) {
	for i, v := range s.Volumes {
		switch v.Type {
		case types.VolumeTypeTmpfs:
			size := int64(0)
			if v.Tmpfs != nil {
				size = int64(v.Tmpfs.Size)
			}
			w.memory(p, c, w.derived(volumeScope, "%s-tmpfs-%d", c.Name, i), v.Target, size, v.ReadOnly)
		case types.VolumeTypeBind:
			w.bind(p, c, s.Name, i, v)
		default:
			w.volume(p, c, i, v)
		}
	}
	for i, text := range s.Tmpfs {
		target, options, _ := strings.Cut(text, ":")
		readOnly := slices.Contains(strings.Split(options, ","), "ro")
		w.memory(p, c, w.derived(volumeScope, "%s-memory-%d", c.Name, i), target, sizeOption(options), readOnly)
	}
	if s.ShmSize > 0 {
		w.memory(p, c, w.derived(volumeScope, "%s-shm", c.Name), "/dev/shm", int64(s.ShmSize), false)
	}
	for i, ref := range s.Configs {
		w.file(p, c, s.Name, "config", i, types.FileReferenceConfig(ref), types.FileObjectConfig(w.lab.Project.Configs[ref.Source]))
	}
	for i, ref := range s.Secrets {
		w.file(p, c, s.Name, "secret", i, types.FileReferenceConfig(ref), types.FileObjectConfig(w.lab.Project.Secrets[ref.Source]))
	}
}

func sizeOption(options string) int64 {
	for option := range strings.SplitSeq(options, ",") {
		if text, ok := strings.CutPrefix(option, "size="); ok {
			if size, err := units.RAMInBytes(text); err == nil {
				return size
			}
		}
	}
	return 0
}

func (p *pod) add(v kube.Volume) {
	if !slices.ContainsFunc(p.spec.Volumes, func(have kube.Volume) bool { return have.Name == v.Name }) {
		p.spec.Volumes = append(p.spec.Volumes, v)
	}
}

func (w *writer) memory(p *pod, c *kube.Container, name, target string, size int64, readOnly bool) {
	empty := &kube.EmptyDirVolumeSource{Medium: kube.StorageMediumMemory}
	if size > 0 {
		limit := kube.Bytes(size)
		empty.SizeLimit = &limit
	}
	p.add(kube.Volume{Name: name, EmptyDir: empty})
	c.VolumeMounts = append(c.VolumeMounts, kube.VolumeMount{Name: name, MountPath: target, ReadOnly: readOnly})
}

// volume mounts a named volume. It becomes the pod's own claim, a claim that several pods share, or an in-memory
// volume.
func (w *writer) volume(p *pod, c *kube.Container, i int, v types.ServiceVolumeConfig) {
	if v.Source == "" {
		name := w.derived(volumeScope, "%s-volume-%d", c.Name, i)
		p.add(kube.Volume{Name: name, EmptyDir: &kube.EmptyDirVolumeSource{}})
		c.VolumeMounts = append(c.VolumeMounts, kube.VolumeMount{Name: name, MountPath: v.Target, ReadOnly: v.ReadOnly})
		return
	}
	name := w.declared(volumeScope, v.Source)
	config := w.lab.Project.Volumes[v.Source]
	size := sizeOption(config.DriverOpts["o"])
	users := w.users[v.Source]
	storage := kube.Quantity(claimed)
	if size > 0 {
		storage = kube.Bytes(size)
	}
	claim := kube.PersistentVolumeClaimSpec{AccessModes: []string{kube.ReadWriteOnce},
		Resources: kube.VolumeResourceRequirements{Requests: kube.ResourceList{kube.ResourceStorage: storage}}}
	shared := len(users) > 1 || bool(config.External)
	switch {
	case shared:
		claim.AccessModes = []string{kube.ReadWriteMany}
		p.add(kube.Volume{Name: name, PersistentVolumeClaim: &kube.PersistentVolumeClaimVolumeSource{ClaimName: name}})
		if !w.claims[name] {
			w.claims[name] = true
			w.note("the volume %s is used by %s: its claim needs storage that several nodes can write to (ReadWriteMany)", v.Source, strings.Join(users, ", "))
			w.add("PersistentVolumeClaim", name,
				&kube.PersistentVolumeClaim{APIVersion: "v1", Kind: "PersistentVolumeClaim",
					ObjectMeta: w.meta(name), Spec: claim})
		}
	case config.DriverOpts["type"] == "tmpfs":
		empty := &kube.EmptyDirVolumeSource{Medium: kube.StorageMediumMemory}
		if size > 0 {
			empty.SizeLimit = &storage
		}
		p.add(kube.Volume{Name: name, EmptyDir: empty})
	case !slices.ContainsFunc(p.claims, func(have kube.PersistentVolumeClaim) bool { return have.Name == name }):
		p.claims = append(p.claims, kube.PersistentVolumeClaim{APIVersion: "v1", Kind: "PersistentVolumeClaim",
			ObjectMeta: w.meta(name), Spec: claim})
	}
	mount := kube.VolumeMount{Name: name, MountPath: v.Target, ReadOnly: v.ReadOnly}
	if v.Volume != nil {
		mount.SubPath = v.Volume.Subpath
	}
	c.VolumeMounts = append(c.VolumeMounts, mount)
}

// findUsers finds the pods that mount each volume.
func (w *writer) findUsers() {
	for service, config := range w.lab.Project.Services {
		for _, v := range config.Volumes {
			if v.Type == types.VolumeTypeVolume {
				w.users[v.Source] = append(w.users[v.Source], w.of[service].name)
			}
		}
	}
	for volume, names := range w.users {
		slices.Sort(names)
		w.users[volume] = slices.Compact(names)
	}
}

// checkClaims refuses volumes that would share their data. A StatefulSet calls its claims VOLUME-SET-NUMBER, and uses
// a claim with that name if there already is one.
func (w *writer) checkClaims() error {
	volume := func(claim string) string { return "the volume " + w.owners[scopedName{volumeScope, claim}] }
	owners := map[string]string{} // by the name of the claim without its number
	for _, name := range slices.Sorted(mapsKeys(w.claims)) {
		if prefix := strings.TrimRight(name, "0123456789"); prefix != name {
			owners[prefix] = volume(name)
		}
	}
	for _, p := range w.pods {
		if w.isJob(p) {
			continue
		}
		for _, claim := range p.claims {
			prefix, owner := claim.Name+"-"+p.setName()+"-", volume(claim.Name)+" of "+p.services[0]
			if other, taken := owners[prefix]; taken {
				return hint.Wrap(fmt.Errorf("%s and %s would use the same claims %sNUMBER in Kubernetes", other, owner, prefix),
					"rename one of the volumes in the Compose file")
			}
			owners[prefix] = owner
		}
	}
	return nil
}

// dropClaims gives a Job temporary storage, because Jobs do not support claim templates.
func (w *writer) dropClaims(p *pod, spec *kube.PodSpec) {
	for _, claim := range p.claims {
		spec.Volumes = append(spec.Volumes, kube.Volume{Name: claim.Name, EmptyDir: &kube.EmptyDirVolumeSource{}})
		w.noteOn(p.services[0], "its data in the volume %s is deleted with it", claim.Name)
	}
}

// validKey matches names of files that can be keys of a ConfigMap.
var validKey = lazyre.New(`^\.?[\w-][\w.-]{0,250}$`)

// bind converts a mounted file into a ConfigMap. A cluster cannot use a folder of this machine.
func (w *writer) bind(p *pod, c *kube.Container, service string, i int, v types.ServiceVolumeConfig) {
	info, err := os.Stat(v.Source)
	if err == nil && info.Mode().IsRegular() && info.Size() <= largestConfig {
		content, err := os.ReadFile(v.Source)
		if err == nil {
			name, key := w.derived(configScope, "%s-file-%d", c.Name, i), filepath.Base(v.Source)
			if !validKey.MatchString(key) {
				key = dataKey
			}
			w.configMap(name, key, content)
			w.mountFile(p, c, kube.VolumeSource{ConfigMap: &kube.ConfigMapVolumeSource{Name: name}},
				w.derived(volumeScope, "%s-file-%d", c.Name, i), key, v.Target)
			if info.Mode().Perm()&0o004 == 0 {
				w.lost.Add(service, "the permissions of "+v.Target+": every user of the container can read the file")
			}
			w.noteOn(service, "the file at %s is a read-only ConfigMap", v.Target)
			return
		}
	}
	name := w.derived(volumeScope, "%s-bind-%d", c.Name, i)
	p.add(kube.Volume{Name: name, EmptyDir: &kube.EmptyDirVolumeSource{}})
	c.VolumeMounts = append(c.VolumeMounts, kube.VolumeMount{Name: name, MountPath: v.Target, ReadOnly: v.ReadOnly})
	w.noteOn(service, "the folder at %s is empty, because Compose mounts a folder of this machine there; "+
		"put its files into the image", v.Target)
}

// content returns the contents of a config or secret.
func (w *writer) content(key string, object types.FileObjectConfig) ([]byte, bool) {
	if content, ok := w.lab.Contents[key]; ok {
		return content, true
	}
	switch {
	case object.Environment != "":
		return []byte(w.lab.Project.Environment[object.Environment]), true
	case object.Content != "":
		return []byte(object.Content), true
	case object.File != "":
		content, err := os.ReadFile(object.File)
		return content, err == nil
	}
	return nil, false
}

// file mounts a config or a secret.
func (w *writer) file(p *pod, c *kube.Container, service, kind string, i int, ref types.FileReferenceConfig, object types.FileObjectConfig) {
	in, key, target := configScope, plan.ConfigKey(ref.Source), cmp.Or(ref.Target, "/"+ref.Source)
	if kind == "secret" {
		in, key, target = secretScope, plan.SecretKey(ref.Source), cmp.Or(ref.Target, ref.Source)
		if !path.IsAbs(target) {
			target = "/run/secrets/" + target
		}
	}
	content, ok := w.content(key, object)
	if !ok {
		w.noteOn(service, "the %s %s is missing, because it could not be read", kind, ref.Source)
		return
	}
	name := w.declared(in, ref.Source)
	volume := w.derived(volumeScope, "%s-%s-%d", c.Name, kind, i)
	mode := (*int32)(nil)
	if ref.Mode != nil {
		m := int32(*ref.Mode & 0o777)
		mode = &m
	}
	source := kube.VolumeSource{ConfigMap: &kube.ConfigMapVolumeSource{Name: name, DefaultMode: mode}}
	if kind == "secret" {
		source = kube.VolumeSource{Secret: &kube.SecretVolumeSource{SecretName: name, DefaultMode: mode}}
	}
	if !w.configs[key] {
		w.configs[key] = true
		if kind == "secret" {
			w.add("Secret", name, &kube.Secret{APIVersion: "v1", Kind: "Secret", ObjectMeta: w.meta(name),
				Type: kube.SecretTypeOpaque, Data: map[string][]byte{dataKey: content}})
		} else {
			w.configMap(name, dataKey, content)
		}
	}
	w.mountFile(p, c, source, volume, dataKey, target)
}

// dataKey is the key of a config's contents. It is independent of the file name, because a config may be mounted under
// several names.
const dataKey = "content"

func (w *writer) configMap(name, key string, content []byte) {
	m := &kube.ConfigMap{APIVersion: "v1", Kind: "ConfigMap", ObjectMeta: w.meta(name)}
	if utf8.Valid(content) {
		m.Data = map[string]string{key: string(content)}
	} else {
		m.BinaryData = map[string][]byte{key: content}
	}
	w.add("ConfigMap", name, m)
}

func (w *writer) mountFile(p *pod, c *kube.Container, source kube.VolumeSource, volume, key, target string) {
	p.add(kube.Volume{Name: volume, VolumeSource: source})
	c.VolumeMounts = append(c.VolumeMounts, kube.VolumeMount{Name: volume, MountPath: target, SubPath: key, ReadOnly: true})
}
