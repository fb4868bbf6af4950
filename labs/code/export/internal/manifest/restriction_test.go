package manifest_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"

	"github.com/ddsctl/ddsctl/labs/code/export/internal/manifest"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// withWeb returns a project whose service web has the given keys, beside a service db.
func withWeb(keys object) object {
	web := object{"image": "web"}
	maps.Copy(web, keys)
	return object{"compose.yaml": object{
		"services": object{"web": web, "db": object{"image": "db", "networks": []string{"default", "inner"}}},
		"networks": object{
			"inner": object{"internal": true},
			"mute":  object{"driver_opts": object{"com.docker.network.bridge.enable_icc": "false"}},
		},
		"configs": object{"c": object{"content": "x"}},
	}}
}

// openPorts returns the ports that are NodePorts, and those on which a policy admits every source.
func (c cluster) openPorts() (nodePorts, admitted []int) {
	for _, s := range c.services {
		for _, p := range s.Spec.Ports {
			if s.Spec.Type != "" && s.Spec.Type != corev1.ServiceTypeClusterIP {
				nodePorts = append(nodePorts, int(p.Port))
			}
		}
	}
	for _, policy := range c.policies {
		for _, rule := range policy.Spec.Ingress {
			if len(rule.From) == 0 && len(rule.Ports) == 0 {
				admitted = append(admitted, 0)
			}
			for _, p := range rule.Ports {
				if len(rule.From) == 0 {
					admitted = append(admitted, p.Port.IntValue())
				}
			}
		}
	}
	return nodePorts, admitted
}

func TestOnlyAPortOnAllAddressesIsPublic(t *testing.T) {
	for name, c := range map[string]struct {
		keys   object
		public []int
	}{
		"loopback":            {object{"ports": []string{"127.0.0.1:80:80"}}, nil},
		"loopback of IPv6":    {object{"ports": []string{"[::1]:80:80"}}, nil},
		"one address":         {object{"ports": []string{"192.168.1.5:80:80"}}, nil},
		"no address":          {object{"ports": []string{"80:80"}}, nil},
		"an internal network": {object{"ports": []string{"0.0.0.0:80:80"}, "networks": []string{"inner"}}, nil},
		"all addresses":       {object{"ports": []string{"0.0.0.0:80:80"}}, []int{80}},
		"one of each":         {object{"ports": []string{"127.0.0.1:80:80", "0.0.0.0:81:81"}}, []int{81}},
	} {
		for _, from := range []string{"", "host", "client"} {
			files := withWeb(c.keys)
			if from != "" {
				links := []object{{"from": from, "to": "web", "port": 80}, {"from": from, "to": "db", "port": 5432}}
				files["lab.yaml"] = object{"version": 1, "title": "t", "links": links}
			}
			cluster := exported(t, open(t, files))

			nodePorts, admitted := cluster.openPorts()
			require.Equal(t, c.public, nodePorts, "%s, link from %q", name, from)
			require.Equal(t, c.public, admitted, "%s, link from %q", name, from)
			require.Equal(t, !slices.Contains(c.public, 80), strings.Contains(cluster.text, "forward service/web :80"))
		}
	}
}

func TestAServiceWithoutAWayOutGetsNone(t *testing.T) {
	policyOf := func(keys object) networkingv1.NetworkPolicySpec {
		lab := open(t, withWeb(keys))
		c := exported(t, lab)
		valid(t, []byte(c.text), lab)
		i := slices.IndexFunc(c.policies, func(p *networkingv1.NetworkPolicy) bool { return p.Name == "web" })
		return c.policies[i].Spec
	}

	none := policyOf(object{"network_mode": "none"})
	require.Contains(t, none.PolicyTypes, networkingv1.PolicyTypeEgress)
	require.Empty(t, none.Ingress)
	require.Empty(t, none.Egress)

	internal := policyOf(object{"networks": []string{"inner"}})
	require.Contains(t, internal.PolicyTypes, networkingv1.PolicyTypeEgress)
	require.Len(t, internal.Egress, 2)
	require.Len(t, internal.Egress[0].To, 1)
	require.Contains(t, internal.Egress[0].To[0].PodSelector.MatchLabels, "network.ddsctl/inner")
	require.NotEmpty(t, internal.Egress[1].To[0].NamespaceSelector.MatchLabels)
	require.Equal(t, 53, internal.Egress[1].Ports[0].Port.IntValue())

	both := policyOf(object{"networks": []string{"inner", "default"}})
	require.NotContains(t, both.PolicyTypes, networkingv1.PolicyTypeEgress)
}

func TestRestrictionsThatKubernetesHasAreKept(t *testing.T) {
	lab := open(t, withWeb(object{
		"read_only": true, "cap_drop": []string{"ALL"}, "user": "33:34", "mem_limit": "64m", "cpus": 0.5,
		"security_opt": []string{"no-new-privileges:true"}, "pull_policy": "never",
	}))
	result, err := manifest.Of(lab)
	require.NoError(t, err)
	require.Empty(t, result.Lost)

	c := exported(t, lab).pods["web"].Spec.Containers[0]
	require.Equal(t, &corev1.SecurityContext{
		ReadOnlyRootFilesystem: new(true), AllowPrivilegeEscalation: new(false),
		RunAsUser: new(int64(33)), RunAsGroup: new(int64(34)),
		Capabilities:   &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
	}, c.SecurityContext)
	require.Equal(t, "64Mi", c.Resources.Limits.Memory().String())
	require.Equal(t, "500m", c.Resources.Limits.Cpu().String())
	require.Equal(t, corev1.PullNever, c.ImagePullPolicy)

	mounts := exported(t, open(t, withWeb(object{"tmpfs": []string{"/a:ro", "/b"}}))).pods["web"].Spec.Containers[0]
	require.True(t, mounts.VolumeMounts[0].ReadOnly)
	require.False(t, mounts.VolumeMounts[1].ReadOnly)
}

func TestRestrictionsThatKubernetesLacksAreReported(t *testing.T) {
	for word, keys := range map[string]object{
		"pids_limit":        {"deploy": object{"resources": object{"limits": object{"pids": 9}}}},
		"ulimits":           {"ulimits": object{"nofile": 9}},
		"cpuset":            {"cpuset": "0"},
		"cpu_shares":        {"cpu_shares": 9},
		"memswap_limit":     {"mem_limit": "64m", "memswap_limit": "64m"},
		"blkio_config":      {"blkio_config": object{"weight": 10}},
		"storage_opt":       {"storage_opt": object{"size": "1G"}},
		"logging":           {"logging": object{"driver": "none"}},
		"restart":           {"restart": "on-failure:3"},
		"runtime":           {"runtime": "runsc"},
		"dns":               {"dns": "127.0.0.1"},
		"user postgres":     {"user": "postgres"},
		"apparmor=strict":   {"security_opt": []string{"apparmor=strict"}},
		"no-new-privileges": {"security_opt": []string{"no-new-privileges"}, "cap_add": []string{"SYS_ADMIN"}},
		"noexec":            {"tmpfs": "/run"},
		"uid and gid":       {"configs": []object{{"source": "c", "uid": "33"}}},
		"share one network": {"pid": "service:db"},
		"share IPC":         {"network_mode": "service:db"},
		"enable_icc":        {"networks": []string{"mute"}},
		"outside names":     {"networks": []string{"inner"}},
		"permissions of /a": {"volumes": []string{"./compose.yaml:/a:ro"}},
	} {
		t.Run(word, func(t *testing.T) {
			result, err := manifest.Of(open(t, withWeb(keys)))
			require.NoError(t, err)
			require.Regexp(t, "(?m)"+word+`.*\(web\)$`, strings.Join(result.Lost, "\n"))
		})
	}
}

// keepsRestrictions checks a lab of the catalogue, which publishes ports only on 127.0.0.1.
func keepsRestrictions(t *testing.T, lab *labs.Lab) {
	t.Helper()
	result, err := manifest.Of(lab)
	require.NoError(t, err)
	lost, steps := strings.Join(result.Lost, "\n"), strings.Join(result.Steps, "\n")

	nodePorts, admitted := exported(t, lab).openPorts()
	require.Empty(t, nodePorts)
	require.Empty(t, admitted)
	require.Contains(t, steps, "ddsctl image load")

	for _, document := range documents(result.Text) {
		pod, _, _ := template(strict(t, []byte(document)))
		for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
			s := lab.Project.Services[c.Name]
			require.Equal(t, strings.HasPrefix(c.Image, "ddsctl/"), c.ImagePullPolicy == corev1.PullNever, c.Name)
			require.Equal(t, s.ReadOnly, c.SecurityContext.ReadOnlyRootFilesystem != nil, c.Name)
			require.Equal(t, s.MemLimit > 0, !c.Resources.Limits.Memory().IsZero(), c.Name)
			if len(s.CapDrop) > 0 {
				require.Len(t, c.SecurityContext.Capabilities.Drop, len(s.CapDrop), c.Name)
			}
			if s.PidsLimit > 0 {
				require.Regexp(t, `pids_limit: .*[( ]`+c.Name+`[,)]`, lost)
			}
			if len(s.Ports) > 0 {
				require.Contains(t, steps, "kubectl port-forward")
			}
		}
	}
}
