package kubernetes

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

func withData(service string) engine.ContainerSpec {
	s := engine.ContainerSpec{Name: "p-" + service + "-1", Project: "p", Labels: map[string]string{engine.LabelService: service},
		Networks: []engine.Attachment{{Network: "lab", Aliases: []string{service}}},
		Mounts:   []engine.Mount{{Kind: engine.MountVolume, Source: "data", Target: "/data"}, {Kind: engine.MountTmpfs, Target: "/tmp"}}}
	s.Service.Name, s.Service.Image = service, service
	return s
}

func TestContainersThatShareANamespaceAreOnePod(t *testing.T) {
	app, side := withData("app"), withData("side")
	app.KeepsAddress, side.PidMode = true, "container:p/p-app-1/1"
	pod := merged(translate("p", "", "1", app).pod, translate("p", "", "2", side).pod)
	typed := as[corev1.Pod](t, pod)
	require.True(t, *typed.Spec.ShareProcessNamespace)
	require.Len(t, typed.Spec.Volumes, 3, "one claim, and a tmpfs for each")
	require.Equal(t, yes, typed.Labels[called+"side"])

	pod.Spec.SchedulingGates, pod.Spec.Containers[0].Image = nil, "app"
	pod.Status = kube.PodStatus{PodIP: "10.0.0.2", ContainerStatuses: []kube.ContainerStatus{
		{Name: "side", LastState: kube.ContainerState{Terminated: &kube.ContainerStateTerminated{ExitCode: 3}}},
		{Name: "app", State: kube.ContainerState{Running: &kube.ContainerStateRunning{}}}}}
	views := members(pod)
	first, second := containerOf("p", views[0]), containerOf("p", views[1])
	require.Equal(t, engine.PhaseRunning, first.Phase)
	require.Len(t, first.Addresses, 1)
	require.Equal(t, []any{"p-side-1", "side", engine.PhaseExited, 3, first.ID}, []any{second.Name, second.Image, second.Phase, second.ExitCode, second.NetworkOf})
}

func TestOnlyTheWireUsesTheNamespacesOfAMachine(t *testing.T) {
	spec := withData("wire")
	spec.NetworkMode, spec.Labels[engine.LabelMachine] = "host", "worker-2"
	require.ErrorContains(t, refuse(spec), "network_mode: host")
	spec.Labels[engine.LabelHelper] = engine.HelperWire
	require.NoError(t, refuse(spec))
	pod := as[corev1.Pod](t, translate("p", "", "1", spec).pod).Spec
	require.True(t, pod.HostNetwork)
	require.Equal(t, []string{"worker-2"}, pod.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms[0].MatchFields[0].Values)
}
