// Package kubernetes runs labs in a Kubernetes cluster. It implements the interfaces that ddsctl's packages declare for
// a container engine.
//
//	client, err := kubernetes.New(kubernetes.Options{Owner: "ada"})
//	state, err := client.State(ctx, "sharded-redis")
//
// A project is a namespace that belongs to one owner (owner.go). Each container is a Pod with a scheduling gate, which
// is removed to start the container. A network is a NetworkPolicy that lets its members connect to each other, a name
// is a headless Service, and a volume is a claim. Configs and secrets are ConfigMaps and Secrets. Anything that a
// cluster cannot do is refused with its name and an alternative (refuse.go).
//
// A Pod that has ended cannot be started again. When a container is stopped or killed, a new Pod with the same name
// therefore replaces it, held by its gate. The new Pod keeps the container's ID and records how the old one ended.
// Containers that share a namespace form one Pod (member.go). Such a Pod is not replaced (lasting.go).
package kubernetes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/client-go/rest"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// Options select the cluster.
type Options struct {
	// Context is the name of a context in the user's kubeconfig. As with kubectl, KUBECONFIG is the path of the file.
	// "" means the current context, but only if its cluster is local: otherwise New or Ping returns ErrNotLocal.
	Context string
	// Registry is the prefix for the names of images that are not in a public registry (ddsctl/NAME), for example
	// registry.example.org/labs. "" means that these images are already on the cluster's nodes, for example because of
	// `kind load docker-image`.
	Registry string
	// Owner is the name from owner.InCluster. The client sees no projects of other owners. Without a name, it can only
	// describe the cluster.
	Owner string
}

// Client accesses a cluster. It is safe for concurrent use.
type Client struct {
	config   *rest.Config
	api      *rest.RESTClient
	base     *url.URL
	context  string
	named    bool // the user has named the context
	registry string

	owner string

	pingTimeout time.Duration

	joining sync.Mutex // serializes adding containers to Pods

	mu   sync.Mutex
	node *netip.Addr // the address of a node, cached after the first query
}

// pingTimeout leaves time for a plugin of the kubeconfig, which may ask the user to log in.
const pingTimeout = time.Minute

// New returns a client. It connects on first use; Ping checks whether the cluster responds.
func New(options Options) (*Client, error) {
	c := &Client{registry: strings.TrimSuffix(options.Registry, "/"), owner: options.Owner, pingTimeout: pingTimeout}
	if err := c.configure(options.Context); err != nil {
		return nil, hint.Wrap(fmt.Errorf("%w: read the kubeconfig: %w", engine.ErrUnreachable, err),
			"`kubectl config get-contexts` lists the clusters; select one with `kubectl config use-context NAME` or --host NAME")
	}

	if c.named = options.Context != ""; !c.named {
		if err := c.checkLocalServer(); err != nil {
			return nil, err
		}
	}
	return c, nil
}

// ownPod stands for the context of a process that runs in a cluster without a kubeconfig.
const ownPod = "in this Pod"

// configure prepares the requests to the cluster of a context.
func (c *Client) configure(context string) (err error) {
	if c.config, c.context, err = loadKubeconfig(context); err != nil {
		return err
	}
	c.context = cmp.Or(c.context, ownPod)
	scheme := runtime.NewScheme() // client-go only decodes errors; the objects are those of package kube
	scheme.AddUnversionedTypes(metav1.Unversioned, &metav1.Status{})
	c.config.NegotiatedSerializer = serializer.NewCodecFactory(scheme).WithoutConversion()
	if c.base, _, err = rest.DefaultServerUrlFor(c.config); err != nil {
		return err
	}
	if c.api, err = rest.UnversionedRESTClientFor(c.config); err != nil {
		return err
	}
	c.api.Client = &http.Client{Transport: c.api.Client.Transport, CheckRedirect: c.checkRedirect}
	return nil
}

// Close closes the client's idle connections.
func (c *Client) Close() error {
	utilnet.CloseIdleConnectionsFor(c.api.Client.Transport)
	return nil
}

// Context returns the cluster's name in the kubeconfig.
func (c *Client) Context() string { return c.context }

// Minikube returns the name of the cluster's minikube profile, or "" if minikube did not create the cluster.
func (c *Client) Minikube() string { return Minikube(c.context) }

// Address returns the address of the cluster's API.
func (c *Client) Address() string { return c.base.String() }

// version is the version information that a cluster returns.
type version struct {
	GitVersion string `json:"gitVersion"`
	Major      string `json:"major"`
	Minor      string `json:"minor"`
	Platform   string `json:"platform"`
}

// Ping checks whether the cluster responds. If it does not, the error wraps engine.ErrUnreachable or
// engine.ErrPermission. If the cluster was not named and its machines are hosted, the error wraps ErrNotLocal.
func (c *Client) Ping(ctx context.Context) error {
	asking, cancel := context.WithTimeout(ctx, c.pingTimeout)
	defer cancel()

	_, err := c.version(asking)
	if err == nil && !c.named {
		err = c.checkLocalMachines(asking)
	}
	switch {
	case err == nil, ctx.Err() != nil, errors.Is(err, engine.ErrUnreachable):
		return err
	case utilnet.IsTimeout(err):
		return c.unreachableBecause(errors.New("it accepts connections, but does not answer"))
	case isServerError(err):
		return c.unreachableBecause(err)
	}
	return err
}

func (c *Client) version(ctx context.Context) (v version, err error) {
	return v, c.call(ctx, http.MethodGet, "/version", nil, nil, &v)
}

// nodes returns the cluster's nodes.
type nodes struct {
	Items []struct {
		kube.ObjectMeta `json:"metadata"`
		Spec            struct {
			Taints     []taint `json:"taints"`
			ProviderID string  `json:"providerID"`
		} `json:"spec"`
		Status struct {
			Addresses []struct {
				Type    string `json:"type"`
				Address string `json:"address"`
			} `json:"addresses"`
			Allocatable kube.ResourceList `json:"allocatable"`
			NodeInfo    struct {
				KernelVersion string `json:"kernelVersion"`
				Architecture  string `json:"architecture"`
				OS            string `json:"operatingSystem"`
				Runtime       string `json:"containerRuntimeVersion"`
			} `json:"nodeInfo"`
			Images []struct {
				Names []string `json:"names"`
				Size  int64    `json:"sizeBytes"`
			} `json:"images"`
		} `json:"status"`
	} `json:"items"`
}

func (c *Client) nodes(ctx context.Context) (list nodes, err error) {
	return list, c.call(ctx, http.MethodGet, "/api/v1/nodes", nil, nil, &list)
}

// Info describes the cluster. CPUs and memory are the totals that all nodes offer to Pods. They are missing if the user
// is not allowed to list the nodes.
func (c *Client) Info(ctx context.Context) (engine.Info, error) {
	v, err := c.version(ctx)
	if err != nil {
		return engine.Info{}, err
	}
	system, arch, _ := strings.Cut(v.Platform, "/")
	info := engine.Info{Name: "kubernetes", Version: strings.TrimPrefix(v.GitVersion, "v"), OS: system, Arch: arch, Address: c.base.String(),
		APIVersion: v.Major + "." + strings.TrimSuffix(v.Minor, "+")}
	list, err := c.nodes(ctx)
	if errors.Is(err, engine.ErrPermission) {
		return info, nil
	}
	for _, n := range list.Items {
		cpu, memory := n.Status.Allocatable[kube.ResourceCPU], n.Status.Allocatable[kube.ResourceMemory]
		info.CPUs += int(cpu.Value())
		info.MemoryBytes += memory.Value()
		info.OS, info.Arch = cmp.Or(n.Status.NodeInfo.OS, info.OS), cmp.Or(n.Status.NodeInfo.Architecture, info.Arch)
		info.KernelVersion = n.Status.NodeInfo.KernelVersion
	}
	return info, err
}

// nodeAddress returns the address for published ports. Every node publishes them, so any node's address works. It is
// invalid if none is known.
func (c *Client) nodeAddress(ctx context.Context) netip.Addr {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.node != nil {
		return *c.node
	}
	list, err := c.nodes(ctx)
	if err != nil {
		return netip.Addr{} // use the API server's own address
	}
	var found netip.Addr
	for _, kind := range []string{"ExternalIP", "InternalIP"} {
		for _, n := range list.Items {
			for _, a := range n.Status.Addresses {
				if address, err := netip.ParseAddr(a.Address); err == nil && a.Type == kind && !found.IsValid() {
					found = address
				}
			}
		}
	}
	c.node = &found
	return found
}
