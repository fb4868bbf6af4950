package manifest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubelabels "k8s.io/apimachinery/pkg/labels"
	"pgregory.net/rapid"
	"sigs.k8s.io/yaml"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/property"
)

func TestPoliciesAllowJobsAndAddressesThatNoLinkLists(t *testing.T) {
	lab, err := labs.Open(t.Context(), "signup-flow", labs.Options{})
	require.NoError(t, err)
	text, err := textOf(lab)
	require.NoError(t, err)
	allPorts := map[string][]string{}
	for _, document := range documents(text) {
		if !strings.Contains(document, "\nkind: NetworkPolicy\n") {
			continue
		}
		var policy networkingv1.NetworkPolicy
		require.NoError(t, yaml.Unmarshal([]byte(document), &policy))
		for _, rule := range policy.Spec.Ingress {
			if len(rule.Ports) == 0 {
				allPorts[policy.Name] = append(allPorts[policy.Name], rule.From[0].PodSelector.MatchLabels["app.kubernetes.io/name"])
			}
		}
	}
	require.Equal(t, []string{"kafka-2", "kafka-3", "program", "topics"}, allPorts["kafka-1"])
	require.NotContains(t, allPorts["mail"], "mailer", "its link lists the port")
}

// allows evaluates the policies as Kubernetes does. The pods are given by the images of their containers.
func (c cluster) allows(t require.TestingT, from, to string, port int) bool {
	selects := func(selector *metav1.LabelSelector, image string) bool {
		s, err := metav1.LabelSelectorAsSelector(selector)
		require.NoError(t, err)
		return s.Matches(kubelabels.Set(c.pods[image].Labels))
	}
	isolated := false
	for _, policy := range c.policies {
		if !selects(&policy.Spec.PodSelector, to) {
			continue
		}
		isolated = true
		for _, rule := range policy.Spec.Ingress {
			peer := slices.ContainsFunc(rule.From, func(p networkingv1.NetworkPolicyPeer) bool { return selects(p.PodSelector, from) })
			open := slices.ContainsFunc(rule.Ports, func(p networkingv1.NetworkPolicyPort) bool { return p.Port.IntValue() == port })
			if (peer || len(rule.From) == 0) && (open || len(rule.Ports) == 0) {
				return true
			}
		}
	}
	return !isolated
}

func TestPoliciesAllowExactlyWhatTheLabDeclares(t *testing.T) {
	// web1 with port 80 must not be taken for web with port 180.
	names := []string{"web", "web1", "a_b", "a-b", "A.b", "j1", "j2", "j3", "j4", "j5", "j6", "j7", "j8", "j9"}
	networks, ports := []string{"in_side", "in-side", "other"}, []int{80, 180}
	type way struct {
		from, to string
		port     int
	}
	property.Check(t, func(r *rapid.T) {
		draw := rapid.Custom(func(r *rapid.T) way {
			return way{rapid.SampledFrom(names[:6]).Draw(r, "from"), rapid.SampledFrom(names[:6]).Draw(r, "to"), rapid.SampledFrom(ports).Draw(r, "port")}
		}).Filter(func(w way) bool { return w.from != w.to })
		links := rapid.SliceOfNDistinct(draw, 0, 6, rapid.ID).Draw(r, "links")
		addresses := rapid.SliceOfN(draw, 0, 3).Draw(r, "addresses")
		crowded := rapid.Bool().Draw(r, "all jobs on one network")
		on, services := map[string][]string{}, object{}
		for _, name := range names {
			on[name] = rapid.SliceOfNDistinct(rapid.SampledFrom(networks), 1, 2, rapid.ID).Draw(r, "networks")
			command := []string{"run"}
			for _, a := range addresses {
				if a.from == name {
					command = append(command, fmt.Sprintf("--to=%s:%d", a.to, a.port))
				}
			}
			restart := "always"
			if name[0] == 'j' {
				restart = "no"
				if crowded {
					on[name] = networks[:1]
				}
			}
			services[name] = object{"image": name, "networks": on[name], "command": command, "restart": restart}
		}
		files := object{"compose.yaml": object{"services": services, "networks": declare(networks, func(string) any { return nil })}}
		if len(links) > 0 {
			var list []object
			for _, l := range links {
				list = append(list, object{"from": l.from, "to": l.to, "port": l.port})
			}
			files["lab.yaml"] = object{"version": 1, "title": "t", "links": list}
		}
		c := exported(t, open(t, files))
		for _, from := range names {
			job := from[0] == 'j' && !slices.ContainsFunc(links, func(l way) bool { return l.from == from })
			for _, to := range names {
				near := slices.ContainsFunc(on[from], func(n string) bool { return slices.Contains(on[to], n) })
				unlisted := slices.ContainsFunc(addresses, func(a way) bool { return a.from == from && a.to == to && !slices.Contains(links, a) })
				for _, port := range ports {
					want := near
					if len(links) > 0 {
						want = slices.Contains(links, way{from, to, port}) || near && from != to && (job || unlisted)
					}
					require.Equal(r, want, c.allows(r, from, to, port), "%s -> %s:%d", from, to, port)
				}
			}
		}
	})
}

func TestTheExportGrowsInProportionToTheLab(t *testing.T) {
	for _, withLinks := range []bool{false, true} {
		measure := func(n int) (size, allocations float64) {
			services, volumes, links := object{}, object{}, []object{}
			for i := range n {
				name, next := fmt.Sprint("s", i), fmt.Sprint("s", (i+2)%n)
				s := object{"image": "a", "environment": object{"NEXT": "http://" + next + ":80/path"}, "restart": "no"}
				if i%2 == 0 {
					s["restart"], s["scale"], s["volumes"], volumes[name] = "always", 2, []string{name + ":/data"}, nil
					links = append(links, object{"from": name, "to": next, "port": 80})
				}
				services[name] = s
			}
			files := object{"compose.yaml": object{"services": services, "volumes": volumes}}
			if withLinks {
				files["lab.yaml"] = object{"version": 1, "title": "t", "links": links}
			}
			lab := open(t, files)
			allocations = testing.AllocsPerRun(1, func() {
				text, err := textOf(lab)
				require.NoError(t, err)
				size = float64(len(text))
			})
			return size, allocations
		}
		size, allocations := measure(30)
		tenfoldSize, tenfoldAllocations := measure(300)
		require.Less(t, tenfoldSize/size, 11.0, "size, with links: %v", withLinks)
		require.Less(t, tenfoldAllocations/allocations, 11.0, "allocations, with links: %v", withLinks)
	}
}
