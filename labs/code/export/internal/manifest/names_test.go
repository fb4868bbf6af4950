package manifest_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"

	"github.com/ddsctl/ddsctl/labs/code/export/internal/manifest"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

type object = map[string]any

// open writes each value as a JSON file, which is also YAML, and opens the folder.
func open(t *testing.T, files object) *labs.Lab {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "shop")
	require.NoError(t, os.Mkdir(dir, 0o700))
	for name, value := range files {
		text, err := json.MarshalIndent(value, "", " ")
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), text, 0o600))
	}
	lab, err := labs.Open(t.Context(), dir, labs.Options{Trust: true})
	require.NoError(t, err)
	return lab
}

func declare(names []string, value func(name string) any) object {
	all := object{}
	for _, name := range names {
		all[name] = value(name)
	}
	return all
}

// cluster is an export as Kubernetes reads it.
type cluster struct {
	text     string
	pods     map[string]corev1.PodTemplateSpec // by the image of the first container
	services map[string]*corev1.Service
	contents map[string]string // by "config NAME" or "secret NAME"
	policies []*networkingv1.NetworkPolicy
}

func exported(t *testing.T, lab *labs.Lab) cluster {
	t.Helper()
	text, err := textOf(lab)
	require.NoError(t, err)
	c := cluster{text: string(text), pods: map[string]corev1.PodTemplateSpec{}, services: map[string]*corev1.Service{}, contents: map[string]string{}}
	for _, document := range documents(text) {
		switch o := strict(t, []byte(document)).(type) {
		case *corev1.Service:
			c.services[o.Name] = o
		case *corev1.ConfigMap:
			c.contents["config "+o.Name] = o.Data["content"]
		case *corev1.Secret:
			c.contents["secret "+o.Name] = string(o.Data["content"])
		case *networkingv1.NetworkPolicy:
			c.policies = append(c.policies, o)
		default:
			if pod, _, ok := template(o); ok {
				c.pods[pod.Spec.Containers[0].Image] = pod
			}
		}
	}
	return c
}

// image returns the image of the pod that a Service selects.
func (c cluster) image(service string) string {
	const name = "app.kubernetes.io/name"
	for image, pod := range c.pods {
		if s := c.services[service]; s != nil && s.Spec.Selector[name] == pod.Labels[name] {
			return image
		}
	}
	return ""
}

func TestNamesThatCollideInKubernetesStayDistinct(t *testing.T) {
	long := strings.Repeat("x", 63)
	for why, names := range map[string][]string{
		"underscore and dot": {"web-app", "web_app", "web.app"},
		"case":               {"web", "Web", "WEB"},
		"length":             {long, long + "1", long + "2"},
		"first and last":     {"x1", "1", "x1_"},
		"derived names":      {"db", "db-published", "db-memory-0", "db-file-1", "db-config-0"},
	} {
		t.Run(why, func(t *testing.T) {
			files := object{"a file.json": "bound"}
			files["compose.yaml"] = object{
				"services": declare(names, func(name string) any {
					return object{"image": name, "ports": []string{"80", "80/udp"}, "tmpfs": []string{"/a", "/b"}, "networks": []string{name},
						"volumes": []string{name + ":/own", "./a file.json:/file", names[len(names)-2] + ":/shared", names[2] + ":/more"},
						"configs": names, "secrets": names}
				}),
				"volumes":  declare(names, func(string) any { return nil }),
				"networks": declare(names, func(string) any { return nil }),
				"configs":  declare(names, func(name string) any { return object{"content": "config " + name} }),
				"secrets": declare(names, func(name string) any {
					file := strings.Repeat("s", len(files)) // file systems may ignore case
					files[file] = "secret " + name
					return object{"file": file}
				}),
			}
			lab := open(t, files)
			c := exported(t, lab)
			valid(t, []byte(c.text), lab)
			require.Equal(t, c.text, exported(t, lab).text)
			var own []string
			for _, name := range names {
				spec := c.pods[name].Spec
				require.Equal(t, name, c.image(spec.Containers[0].Name))
				if spec.Containers[0].Name != name {
					require.Regexp(t, "# - "+name+"[: ].* "+spec.Containers[0].Name+", because", c.text)
				}
				mounts, contents := map[string]string{}, map[string]string{}
				for _, v := range spec.Volumes {
					switch {
					case v.ConfigMap != nil:
						contents[v.Name] = c.contents["config "+v.ConfigMap.Name]
					case v.Secret != nil:
						contents[v.Name] = c.contents["secret "+v.Secret.SecretName]
					}
				}
				for _, m := range spec.Containers[0].VolumeMounts {
					mounts[m.MountPath] = m.Name
				}
				require.NotEqual(t, mounts["/a"], mounts["/b"])
				require.NotEqual(t, mounts["/shared"], mounts["/more"])
				require.False(t, slices.Contains(own, mounts["/own"]))
				own = append(own, mounts["/own"])
				require.Equal(t, `"bound"`, contents[mounts["/file"]])
				for _, other := range names {
					require.Equal(t, "config "+other, contents[mounts["/"+other]])
					require.Equal(t, `"secret `+other+`"`, contents[mounts["/run/secrets/"+other]])
					require.Equal(t, name == other, c.allows(t, other, name, 81), "each has its own network")
				}
			}
		})
	}
}

func TestAnAliasGivesWayToAServiceButNotToARenamedOne(t *testing.T) {
	with := func(image string, aliases ...string) object {
		return object{"image": image, "networks": object{"default": object{"aliases": aliases}}}
	}
	lab := open(t, object{"compose.yaml": object{"services": object{
		"a": with("a", "db", "pool", "web-app"), "b": with("b", "pool"), "db": with("db", "db"), "web_app": object{"image": "web"},
		"my_own": with("own", "my-own"),
	}}})
	c := exported(t, lab)
	valid(t, []byte(c.text), lab)
	require.Equal(t, []string{"db", "a", "a", "own"}, []string{c.image("db"), c.image("pool"), c.image("web-app"), c.image("my-own")})
	require.Regexp(t, `# - a: its name db becomes db-\w{6}, because the service db has the name db`, c.text)
	require.Regexp(t, `# - b: its name pool becomes pool-\w{6}, because the service a has the name pool`, c.text)
	require.Regexp(t, `# - web_app: its name web_app becomes web-app-\w{6}, because the service a has`, c.text)
}

func TestAPortStaysPublishedIfAnotherContainerOfThePodExposesIt(t *testing.T) {
	c := exported(t, open(t, object{"compose.yaml": object{"services": object{
		"a": object{"image": "a", "expose": []string{"80"}}, "b": object{"image": "b", "pid": "service:a", "ports": []string{"80"}},
	}}}))
	require.Len(t, c.services["a"].Spec.Ports, 1)
	require.Equal(t, "a", c.image("a-published"))
}

func TestVolumesThatWouldShareAClaimAreRefused(t *testing.T) {
	_, err := manifest.Of(open(t, object{"compose.yaml": object{"volumes": object{"data": nil, "data-db": nil}, "services": object{
		"db-main": object{"image": "a", "volumes": []string{"data:/data"}}, "main": object{"image": "a", "volumes": []string{"data-db:/data"}},
	}}}))
	require.ErrorContains(t, err, "the volume data of db-main and the volume data-db of main would use the same claims")
}
