package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Cluster contains the methods that the checks need of a Kubernetes cluster.
type Cluster interface {
	Info(ctx context.Context) (engine.Info, error)
	// Forbidden returns the permissions that labs need and the user does not have.
	Forbidden(ctx context.Context) ([]string, error)
	// Storage returns the default storage class, or "" if there is none.
	Storage(ctx context.Context) (string, error)
}

// minCluster is the first version in which scheduling gates and commands over a WebSocket work by default.
const minCluster = "1.30"

// RunCluster runs all checks of a cluster. connect connects to it.
func RunCluster(ctx context.Context, connect func(context.Context) (Cluster, error)) []Result {
	cluster, err := connect(ctx)
	var info engine.Info
	if err == nil {
		info, err = cluster.Info(ctx)
	}
	if err != nil {
		results := []Result{{"cluster", Failed, err.Error(), NextStep(err)}}
		for _, name := range []string{"version", "nodes", "permissions", "storage", "network policies", "sidecars"} {
			results = append(results, Result{name, Skipped, "the cluster does not respond", ""})
		}
		return results
	}
	return []Result{{"cluster", OK, info.Name + " at " + info.Address, ""}, clusterVersion(info), clusterNodes(info), permissions(ctx, cluster), storage(ctx, cluster),
		{"network policies", Skipped, "it is unknown whether the cluster's network enforces them", "without enforcement, every node can reach every other one, and only the wire can cut links; Calico and Cilium enforce them"},
		{"sidecars", Skipped, "requests between the containers of a Pod are not read: a cluster cannot add a container to a running Pod and remove it again",
			"to see them, run the lab on a container engine"}}
}

func clusterVersion(info engine.Info) Result {
	if older(info.APIVersion, minCluster) {
		return Result{"version", Failed, info.Version, "labs need Kubernetes " + minCluster + " or later"}
	}
	return Result{"version", OK, info.Version, ""}
}

func clusterNodes(info engine.Info) Result {
	switch {
	case info.CPUs == 0:
		return Result{"nodes", Warning, "the cluster has no nodes", "run `kubectl get nodes` to check: a cluster without nodes cannot run anything"}
	case info.OS != "linux":
		return Result{"nodes", Failed, info.OS + "/" + info.Arch, "labs are Linux containers"}
	}
	return Result{"nodes", OK, fmt.Sprintf("%s, %d CPUs, %s/%s", gib(info.MemoryBytes), info.CPUs, info.OS, info.Arch), ""}
}

func permissions(ctx context.Context, cluster Cluster) Result {
	forbidden, err := cluster.Forbidden(ctx)
	switch {
	case err != nil:
		return Result{"permissions", Warning, err.Error(), NextStep(err)}
	case len(forbidden) > 0 && !slices.ContainsFunc(forbidden, func(p string) bool { return !strings.HasSuffix(p, "/portforward") }):
		return Result{"permissions", Warning, "not allowed: " + strings.Join(forbidden, ", "), "labs run without it, but their ports on 127.0.0.1 do not respond"}
	case len(forbidden) > 0:
		return Result{"permissions", Failed, "not allowed: " + strings.Join(forbidden, ", "), "ask the cluster's administrator for a role with these permissions"}
	}
	return Result{"permissions", OK, "everything that labs need", ""}
}

func storage(ctx context.Context, cluster Cluster) Result {
	class, err := cluster.Storage(ctx)
	switch {
	case err != nil:
		return Result{"storage", Warning, err.Error(), NextStep(err)}
	case class == "":
		return Result{"storage", Warning, "no default storage class", "labs with volumes would wait forever: mark a storage class as the default"}
	}
	return Result{"storage", OK, "volumes use the storage class " + class, ""}
}
