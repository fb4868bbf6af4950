package docker

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	control "github.com/moby/buildkit/api/services/control"
	"github.com/moby/moby/client"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
)

const (
	// maxReport is the size of the largest message that the engine sends.
	maxReport = 16 << 20
	// lastReports limits the wait for reports after a build has ended. A build that could not start sends none.
	lastReports = 5 * time.Second
)

// prefersRegistries reports whether the route /build would take a registry's image instead of a local one of the same
// name. It does so with the containerd image store, and has no parameter against it.
func (c *Client) prefersRegistries(ctx context.Context) (bool, error) {
	info, err := c.systemInfo(ctx)
	return slices.Contains(info.DriverStatus, [2]string{"driver-type", "io.containerd.snapshotter.v1"}), err
}

// solve builds through BuildKit's own API, as `docker build` does, and returns the image's ID.
func (c *Client) solve(ctx context.Context, options client.ImageBuildOptions, out *reporter) (string, error) {
	conn, err := grpc.NewClient("passthrough:///localhost", grpc.WithContextDialer(c.dialBuildKit),
		grpc.WithTransportCredentials(insecure.NewCredentials()), // the dialer uses TLS if the engine does
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxReport)))
	if err != nil {
		return "", err
	}
	defer func() { _ = conn.Close() }()
	api := control.NewControlClient(conn)
	request, err := solveRequest(options)
	if err != nil {
		return "", err
	}
	if request.FrontendAttrs["add-hosts"], err = extraHosts(ctx, api, options.ExtraHosts); err != nil {
		return "", err
	}

	listening, stop := context.WithCancel(ctx)
	defer stop()
	var reporting sync.WaitGroup
	reporting.Go(func() { followSteps(listening, api, request.GetRef(), out) })
	response, err := api.Solve(ctx, request)
	defer time.AfterFunc(lastReports, stop).Stop()
	reporting.Wait()
	if err != nil {
		return "", cmp.Or(ctx.Err(), out.failure(status.Convert(err).Message()))
	}
	return response.GetExporterResponse()["containerimage.digest"], nil
}

// dialBuildKit connects to BuildKit's API. Docker plans to remove the route /grpc, and newer engines also speak gRPC
// directly on their socket.
func (c *Client) dialBuildKit(ctx context.Context, _ string) (net.Conn, error) {
	conn, err := c.api.DialHijack(ctx, "/grpc", "h2c", nil)
	if err != nil && notUpgraded(err) {
		return c.api.Dialer()(ctx)
	}
	return conn, err
}

// followSteps passes on the reports of a build until they end. The build's result does not depend on them.
func followSteps(ctx context.Context, api control.ControlClient, build string, out *reporter) {
	stream, err := api.Status(ctx, &control.StatusRequest{Ref: build})
	if err != nil {
		return
	}
	for {
		report, err := stream.Recv()
		if err != nil {
			return
		}
		out.saySteps(report)
	}
}

// solveRequest translates the options of the route /build, except for ExtraHosts.
func solveRequest(options client.ImageBuildOptions) (*control.SolveRequest, error) {
	image := &control.Exporter{Type: "moby", Attrs: map[string]string{"name": strings.Join(options.Tags, ",")}}
	request := &control.SolveRequest{
		Ref: rand.Text(), Session: options.SessionID,
		Frontend: "dockerfile.v0", FrontendAttrs: frontendOptions(options),
		Exporters: []*control.Exporter{image}, Cache: &control.CacheOptions{},
		ExporterDeprecated: image.GetType(), ExporterAttrsDeprecated: image.GetAttrs(), // for BuildKit before 0.13
	}
	if inline, _ := strconv.ParseBool(request.FrontendAttrs["build-arg:BUILDKIT_INLINE_CACHE"]); inline {
		request.Cache.Exports = []*control.CacheOptionsEntry{{Type: "inline"}}
	}
	switch mode := options.NetworkMode; mode {
	case "", "default":
	case "none":
		request.FrontendAttrs["force-network-mode"] = mode
	case "host":
		request.FrontendAttrs["force-network-mode"] = mode
		request.Entitlements = []string{"network.host"}
	default:
		return nil, fmt.Errorf("BuildKit cannot use the network %q: use default, host or none", mode)
	}
	return request, nil
}

func frontendOptions(options client.ImageBuildOptions) map[string]string {
	attrs := map[string]string{
		"filename":           cmp.Or(options.Dockerfile, "Dockerfile"),
		"target":             options.Target,
		"cache-from":         strings.Join(options.CacheFrom, ","),
		"image-resolve-mode": "local",
	}
	if options.PullParent {
		attrs["image-resolve-mode"] = "pull"
	}
	if options.NoCache {
		attrs["no-cache"] = ""
	}
	if options.ShmSize > 0 {
		attrs["shm-size"] = strconv.FormatInt(options.ShmSize, 10)
	}
	for _, p := range options.Platforms { // there is at most one
		attrs["platform"] = path.Join(p.OS, p.Architecture, p.Variant)
	}
	for name, value := range options.BuildArgs {
		attrs["build-arg:"+name] = *value
	}
	for name, value := range options.Labels {
		attrs["label:"+name] = value
	}
	var limits []string
	for _, limit := range options.Ulimits {
		limits = append(limits, limit.String())
	}
	attrs["ulimit"] = strings.Join(limits, ",")
	return attrs
}

// extraHosts translates entries of the form NAME:ADDRESS. BuildKit does not know the address `host-gateway`.
func extraHosts(ctx context.Context, api control.ControlClient, entries []string) (_ string, err error) {
	var hosts []string
	for _, entry := range entries {
		name, address, _ := strings.Cut(entry, ":")
		if address == "host-gateway" {
			if address, err = hostGateway(ctx, api); err != nil {
				return "", err
			}
		}
		hosts = append(hosts, name+"="+address)
	}
	return strings.Join(hosts, ","), nil
}

func hostGateway(ctx context.Context, api control.ControlClient) (string, error) {
	workers, err := api.ListWorkers(ctx, &control.ListWorkersRequest{})
	if err != nil {
		return "", fmt.Errorf("ask for the address of host-gateway: %w", err)
	}
	for _, worker := range workers.GetRecord() {
		if address := worker.GetLabels()["org.mobyproject.buildkit.worker.moby.host-gateway-ip"]; address != "" {
			return address, nil
		}
	}
	return "", errors.New("the engine has no address for host-gateway: write an address in build.extra_hosts")
}
