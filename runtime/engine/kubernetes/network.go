package kubernetes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
	"github.com/ddsctl/ddsctl/runtime/mountpath"
)

// CreateNetwork creates a network: a policy that only lets its members connect to each other.
func (c *Client) CreateNetwork(ctx context.Context, spec engine.NetworkSpec) (engine.Network, error) {
	if err := refuseNetwork(spec); err != nil {
		return engine.Network{}, err
	}
	project := spec.Labels[engine.LabelProject]
	namespace, err := c.namespace(ctx, cmp.Or(project, spec.Name))
	if err != nil {
		return engine.Network{}, err
	}
	var made kube.NetworkPolicy
	if err := c.call(ctx, http.MethodPost, policies(namespace), nil, networkPolicy(project, spec), &made); err != nil {
		return engine.Network{}, fmt.Errorf("create network %s: %w", spec.Name, err)
	}
	return networkOf(namespace, made), nil
}

func networkPolicy(project string, spec engine.NetworkSpec) kube.NetworkPolicy {
	m := meta(project, spec.Name, spec.Labels)
	m.Labels[labelNetwork] = yes
	members := map[string]string{inNetwork + m.Name: yes}
	return kube.NetworkPolicy{
		APIVersion: "networking.k8s.io/v1", Kind: "NetworkPolicy", ObjectMeta: m,
		Spec: kube.NetworkPolicySpec{
			// A Pod with a cut link has a policy of its own, because one policy cannot forbid what another one allows.
			PodSelector: kube.LabelSelector{MatchLabels: members, MatchExpressions: []kube.LabelRequirement{{Key: labelCut, Operator: kube.OperatorDoesNotExist}}},
			PolicyTypes: []string{kube.PolicyTypeIngress},
			Ingress:     []kube.NetworkPolicyIngressRule{{From: []kube.NetworkPolicyPeer{{PodSelector: &kube.LabelSelector{MatchLabels: members}}}}},
		},
	}
}

func networkOf(namespace string, p kube.NetworkPolicy) engine.Network {
	labels := engineLabels(p.ObjectMeta)
	return engine.Network{ID: namespace + "/" + p.Name, Name: p.Annotations[noteName], Key: labels[engine.LabelNetwork], Project: labels[engine.LabelProject], Labels: labels}
}

// RemoveNetwork removes a network. It returns nil if the network does not exist, and an error if a container uses it.
func (c *Client) RemoveNetwork(ctx context.Context, id string) error {
	at, err := parseID(id)
	if err != nil {
		return nil // it does not exist, as requested
	}
	users, err := c.pods(ctx, at.namespace, managed(","+inNetwork+at.name+"="+yes))
	if err != nil {
		return fmt.Errorf("remove network %s: %w", at.name, err)
	}
	if len(users.Items) > 0 {
		return fmt.Errorf("remove network %s: container %s is connected to it: %w", at.name, users.Items[0].Annotations[noteName], engine.ErrConflict)
	}
	if err := ignoreAbsent(c.call(ctx, http.MethodDelete, policies(at.namespace, at.name), nil, nil, nil)); err != nil {
		return fmt.Errorf("remove network %s: %w", at.name, err)
	}
	return c.sweep(ctx, at.namespace)
}

// claimSize is the default size of a volume.
const claimSize = 1 << 30

// CreateVolume creates a claim for the cluster's default storage, with the size in driver_opts if there is one.
func (c *Client) CreateVolume(ctx context.Context, spec engine.VolumeSpec) (engine.Volume, error) {
	if err := refuseVolume(spec); err != nil {
		return engine.Volume{}, err
	}
	project := spec.Labels[engine.LabelProject]
	namespace, err := c.namespace(ctx, cmp.Or(project, spec.Name))
	if err != nil {
		return engine.Volume{}, err
	}
	claim := kube.PersistentVolumeClaim{APIVersion: "v1", Kind: "PersistentVolumeClaim",
		ObjectMeta: meta(project, spec.Name, spec.Labels),
		Spec: kube.PersistentVolumeClaimSpec{AccessModes: []string{kube.ReadWriteOnce},
			Resources: kube.VolumeResourceRequirements{Requests: kube.ResourceList{kube.ResourceStorage: kube.Bytes(cmp.Or(mountpath.SizeOption(spec.Config.DriverOpts["o"]), claimSize))}}}}
	err = c.call(ctx, http.MethodPost, core(namespace, "persistentvolumeclaims"), nil, claim, &claim)
	if errors.Is(err, engine.ErrConflict) { // as with Docker, an existing one is used
		err = c.call(ctx, http.MethodGet, core(namespace, "persistentvolumeclaims", claim.Name), nil, nil, &claim)
	}
	if err != nil {
		return engine.Volume{}, fmt.Errorf("create volume %s: %w", spec.Name, err)
	}
	return volumeOf(claim), nil
}

func volumeOf(claim kube.PersistentVolumeClaim) engine.Volume {
	labels := engineLabels(claim.ObjectMeta)
	return engine.Volume{Name: claim.Annotations[noteName], Key: labels[engine.LabelVolume], Project: labels[engine.LabelProject], Labels: labels}
}

// RemoveVolume removes a volume and its contents. It returns nil if the volume does not exist, and an error if a
// container uses it.
func (c *Client) RemoveVolume(ctx context.Context, name string) error {
	namespaces, err := c.namespaces(ctx)
	if err != nil {
		return err
	}
	for _, namespace := range namespaces {
		var claim kube.PersistentVolumeClaim
		err := c.call(ctx, http.MethodGet, core(namespace, "persistentvolumeclaims", short(name)), nil, nil, &claim)
		if errors.Is(err, engine.ErrNotFound) || err == nil && claim.Annotations[noteName] != name {
			continue
		}
		if err == nil {
			err = c.unused(ctx, namespace, claim.Name)
		}
		if err == nil {
			err = c.call(ctx, http.MethodDelete, core(namespace, "persistentvolumeclaims", claim.Name), nil, deletion(claim.UID, nil), nil)
		}
		if err != nil {
			return fmt.Errorf("remove volume %s: %w", name, err)
		}
		return c.sweep(ctx, namespace)
	}
	return nil
}

// unused returns an error if a Pod uses the claim.
func (c *Client) unused(ctx context.Context, namespace, claim string) error {
	list, err := c.pods(ctx, namespace, managed(""))
	if err != nil {
		return err
	}
	for _, pod := range list.Items {
		for _, v := range pod.Spec.Volumes {
			if v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim {
				return fmt.Errorf("container %s uses it: %w", pod.Annotations[noteName], engine.ErrConflict)
			}
		}
	}
	return nil
}

func refuseVolume(spec engine.VolumeSpec) error {
	if driver := spec.Config.Driver; driver != "" && driver != "local" {
		return hint.Wrap(fmt.Errorf("volume %s: the volume driver %q is not available in a cluster", spec.Name, driver), "remove the driver: the cluster's default storage class is used instead")
	}
	for option, value := range spec.Config.DriverOpts {
		if option == "type" && value != "tmpfs" {
			return hint.Wrap(fmt.Errorf("volume %s: driver_opts type %q refers to a file system of this machine, which the cluster's nodes do not have", spec.Name, value),
				"remove driver_opts: the cluster's default storage class is used instead")
		}
	}
	return nil
}

func refuseNetwork(spec engine.NetworkSpec) error {
	n := spec.Config
	switch {
	case n.Internal:
		return hint.Wrap(fmt.Errorf("network %s: a cluster does not support internal networks", spec.Name), "remove `internal`, or run the lab on a container engine")
	case n.Driver != "" && n.Driver != "bridge":
		return hint.Wrap(fmt.Errorf("network %s: the network driver %q is not available in a cluster", spec.Name, n.Driver), "remove the driver")
	case len(n.Ipam.Config) > 0:
		return hint.Wrap(fmt.Errorf("network %s: a cluster assigns the addresses itself", spec.Name), "remove `ipam`, and connect to nodes by name")
	}
	return nil
}
