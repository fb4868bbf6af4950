package manifesttest

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"sigs.k8s.io/yaml"

	"github.com/ddsctl/ddsctl/images"
)

// This file finds the mistakes in a lab's manifests, without a cluster and without kubectl.

// kustomization has the keys of a kustomization.yaml that the labs use.
type kustomization struct {
	metav1.TypeMeta `json:",inline"`

	Resources  []string    `json:"resources"`
	ConfigMaps []generator `json:"configMapGenerator"`
	Secrets    []generator `json:"secretGenerator"`
}

type generator struct {
	Name     string   `json:"name"`
	Files    []string `json:"files"` // FILE or KEY=FILE
	Literals []string `json:"literals"`
}

// validator collects the problems of one lab.
type validator struct {
	files    fs.FS
	keys     map[string][]string // of each ConfigMap
	images   []string
	problems []error
}

// validate returns the images that the manifests in a lab's folder name, and all their problems.
func validate(files fs.FS) ([]string, error) {
	text, err := fs.ReadFile(files, "kustomization.yaml")
	if err != nil {
		return nil, err
	}
	var k kustomization
	if err := yaml.UnmarshalStrict(text, &k); err != nil {
		return nil, err
	}

	v := &validator{files: files, keys: map[string][]string{}}
	for _, g := range k.ConfigMaps {
		v.keys[g.Name] = v.keysOf(g)
	}
	for _, g := range k.Secrets {
		v.keysOf(g)
	}
	for _, name := range k.Resources {
		for _, object := range v.decode(name) {
			v.object(object)
		}
	}

	present, _ := fs.Glob(files, "kubernetes/*.yaml") // the pattern is valid
	for _, name := range present {
		v.expect(slices.Contains(k.Resources, name), "the kustomization does not list %s", name)
	}

	slices.Sort(v.images)
	return slices.Compact(v.images), errors.Join(v.problems...)
}

func (v *validator) expect(holds bool, format string, args ...any) {
	if !holds {
		v.problems = append(v.problems, fmt.Errorf(format, args...))
	}
}

// read returns a file of the lab. Like kustomize, it refuses a file above the lab's folder.
func (v *validator) read(name string) string {
	text, err := fs.ReadFile(v.files, name)
	v.expect(err == nil, "the lab has no file %s", name)
	return string(text)
}

func (v *validator) keysOf(g generator) (keys []string) {
	for _, source := range g.Files {
		key, file, named := strings.Cut(source, "=")
		if !named {
			key, file = path.Base(source), source
		}
		v.read(file)
		keys = append(keys, key)
	}
	return keys
}

// decode returns the objects of a manifest. It rejects unknown kinds and fields, wrong types and duplicate keys.
func (v *validator) decode(name string) (objects []runtime.Object) {
	scheme := runtime.NewScheme()
	v.problems = append(v.problems,
		appsv1.AddToScheme(scheme), corev1.AddToScheme(scheme), policyv1.AddToScheme(scheme))
	decoder := serializer.NewCodecFactory(scheme, serializer.EnableStrict).UniversalDeserializer()

	for document := range strings.SplitSeq(v.read(name), "\n---\n") {
		object, _, err := decoder.Decode([]byte(document), nil, nil)
		v.expect(err == nil, "%s: %v", name, err)
		objects = append(objects, object)
	}
	return objects
}

func (v *validator) object(object runtime.Object) {
	switch o := object.(type) {
	case *appsv1.Deployment:
		v.workload(o.Name, o.Spec.Selector, o.Spec.Template, nil)
	case *appsv1.StatefulSet:
		v.workload(o.Name, o.Spec.Selector, o.Spec.Template, o.Spec.VolumeClaimTemplates)
	case *corev1.Service:
		v.expect(o.Spec.Type == "" && len(o.Spec.ExternalIPs) == 0, "Service %s is open to the network", o.Name)
		v.expect(len(o.Spec.Selector) > 0 && len(o.Spec.Ports) > 0, "Service %s needs a selector and a port", o.Name)
	case *policyv1.PodDisruptionBudget, nil:
	default:
		v.expect(false, "there are no checks for a %T", o)
	}
}

func (v *validator) workload(
	name string, selector *metav1.LabelSelector, pod corev1.PodTemplateSpec, claims []corev1.PersistentVolumeClaim,
) {
	selects, err := metav1.LabelSelectorAsSelector(selector)
	v.expect(err == nil && selects.Matches(labels.Set(pod.Labels)), "%s does not select its own Pods", name)
	v.expect(len(pod.Spec.Containers) > 0, "%s has no container", name)
	v.expect(!pod.Spec.HostNetwork, "%s is open to the network", name)
	v.expect(forbidsRoot(pod.Spec.SecurityContext), "%s may run as root", name)

	volumes := map[string][]string{} // with their files, if they are known
	for _, claim := range claims {
		volumes[claim.Name] = nil
	}
	for _, volume := range pod.Spec.Volumes {
		volumes[volume.Name] = nil
		if from := volume.ConfigMap; from != nil {
			volumes[volume.Name] = v.keys[from.Name]
			v.expect(v.keys[from.Name] != nil, "%s: there is no ConfigMap %s", name, from.Name)
		}
	}

	for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		v.container(c)
		v.mounts(c, volumes)
	}
}

// forbidsRoot also requires a number, because the kubelet cannot verify an image's user name.
func forbidsRoot(pod *corev1.PodSecurityContext) bool {
	if pod == nil || pod.RunAsNonRoot == nil || pod.RunAsUser == nil {
		return false
	}
	return *pod.RunAsNonRoot && *pod.RunAsUser != 0
}

func (v *validator) container(c corev1.Container) {
	v.expect(c.Name != "", "a container has no name")

	image, own := images.Own(c.Image)
	exists := image == images.Node || slices.Contains(images.Names(), image)
	v.expect(own && exists, "%s: there is no image %q", c.Name, c.Image)
	v.expect(c.ImagePullPolicy == corev1.PullNever, "%s would be pulled from Docker Hub", c.Image)
	v.images = append(v.images, c.Image)

	for _, port := range c.Ports {
		v.expect(port.HostPort == 0, "%s is open to the network", c.Name)
	}
}

// mounts checks that the volumes exist, and that they have the files that the container's command line names.
func (v *validator) mounts(c corev1.Container, volumes map[string][]string) {
	for _, mount := range c.VolumeMounts {
		files, exists := volumes[mount.Name]
		v.expect(exists, "%s: there is no volume %s", c.Name, mount.Name)
		if files == nil {
			continue
		}

		var used []string
		if mount.SubPath != "" {
			used = append(used, mount.SubPath)
		}
		for _, word := range slices.Concat(c.Command, c.Args) {
			if file, inside := strings.CutPrefix(word, mount.MountPath+"/"); inside {
				used = append(used, file)
			}
		}
		for _, file := range used {
			v.expect(slices.Contains(files, file), "%s: volume %s has no file %s", c.Name, mount.Name, file)
		}
	}
}
