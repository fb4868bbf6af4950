package workspace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"

	"github.com/distribution/reference"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/engine/kubernetes"
	"github.com/ddsctl/ddsctl/runtime/supply"
	"github.com/ddsctl/ddsctl/runtime/supply/deliver"
)

// ContainerdVariable names the sockets of containerd on the nodes of a cluster, separated by commas.
const ContainerdVariable = "DDSCTL_CONTAINERD"

// helperImage is the image of the wire and the traffic client. A lab can run without them.
const helperImage = images.Prefix + images.Node

var errNoRoute = errors.New("ddsctl does not know how to copy images to the cluster")

// delivery leads from the container engine of this machine to the nodes of a cluster.
type delivery struct {
	nodes   []kubernetes.Node // empty if the user may not list them
	route   deliver.Route
	local   *docker.Client
	arch    string            // of the engine, and so of the images
	foreign []kubernetes.Node // the nodes with another architecture
	sent    []string          // the images that were copied, which the nodes may not list yet
}

// open finds the route, and checks all that it can without building an image. Call close even after an error.
func (d *delivery) open(ctx context.Context, cluster *kubernetes.Client) error {
	var unlisted error
	d.nodes, unlisted = cluster.Nodes(ctx) // most routes work even if the cluster does not respond
	target := deliver.Cluster{Context: cluster.Context(), Minikube: cluster.Minikube(), Nodes: nodeNames(d.nodes),
		Registry: os.Getenv(registryVariable), Containerd: os.Getenv(ContainerdVariable)}
	if len(d.nodes) > 0 {
		target.Runtime = d.nodes[0].Runtime
	}
	var known bool
	if d.route, known = deliver.To(target); !known {
		if unlisted != nil {
			return fmt.Errorf("list the cluster's nodes: %w", unlisted)
		}
		return hint.Wrap(fmt.Errorf("%w %s", errNoRoute, target.Context),
			"set %s or %s (see docs/kubernetes.md)", registryVariable, ContainerdVariable)
	}
	if _, err := exec.LookPath(d.route.Program); err != nil {
		return hint.Wrap(fmt.Errorf("copy images to the cluster %s: %w", target.Context, err), "install %s", d.route.Program)
	}
	if err := d.connect(ctx); err != nil {
		return fmt.Errorf("build the images for the cluster: %w", err)
	}
	for _, n := range d.nodes {
		if n.Arch != d.arch && n.Arch != "" && d.arch != "" {
			d.foreign = append(d.foreign, n)
		}
	}
	if d.allForeign() {
		return d.mismatch()
	}
	return nil
}

// connect connects to the engine of this machine.
func (d *delivery) connect(ctx context.Context) (err error) {
	if d.local, err = docker.New(ctx, docker.Options{}); err != nil {
		return err
	}
	if err := d.local.Ping(ctx); err != nil {
		return err
	}
	d.arch, err = supply.New(d.local, supply.Options{}).Arch(ctx)
	return err
}

func (d *delivery) close() {
	if d.local != nil {
		_ = d.local.Close()
	}
}

func (d *delivery) allForeign() bool { return len(d.foreign) > 0 && len(d.foreign) == len(d.nodes) }

// mismatch returns an error if some nodes cannot run what the engine builds.
func (d *delivery) mismatch() error {
	if len(d.foreign) == 0 {
		return nil
	}
	theirs := d.foreign[0].Arch
	if d.allForeign() {
		return hint.Wrap(fmt.Errorf("the container engine builds images for %s, but the cluster's nodes are %s", d.arch, theirs),
			"set DOCKER_HOST to an engine for %s, such as ssh://USER@HOST, or run `ddsctl image load LAB` on such a machine", theirs)
	}
	return hint.Wrap(fmt.Errorf("images for %s do not run on the nodes %s", d.arch, nodeNames(d.foreign)),
		"keep Pods off these nodes with `kubectl cordon NODE`")
}

func nodeNames(nodes []kubernetes.Node) string {
	var names []string
	for _, n := range nodes {
		names = append(names, n.Name)
	}
	return strings.Join(names, ",")
}

// holders returns how many nodes are known to have an image.
func (d *delivery) holders(ref string) (count int) {
	if slices.Contains(d.sent, ref) {
		return len(d.nodes)
	}
	full := func(name string) string {
		if parsed, err := reference.ParseDockerRef(name); err == nil {
			return parsed.String()
		}
		return name
	}
	wanted := full(path.Join(os.Getenv(registryVariable), ref))
	for _, n := range d.nodes {
		if slices.ContainsFunc(n.Images, func(name string) bool { return full(name) == wanted }) {
			count++
		}
	}
	return count
}

// lacks reports whether it is certain that no node has an image or can pull it.
func (d *delivery) lacks(ctx context.Context, ref string) bool {
	switch {
	case len(d.nodes) == 0 || d.holders(ref) > 0:
		return false
	case d.route.Offers != nil: // the nodes may have access to a registry that this machine cannot read
		return d.allForeign() && !d.route.Offers(ctx, deliver.Image{Engine: d.local.Address(), Ref: ref}, d.foreign[0].Arch)
	}
	return !slices.ContainsFunc(d.nodes, func(n kubernetes.Node) bool { return !n.Complete })
}

// ImageDestination returns where the images for the workspace's cluster go, or why they cannot reach all of its nodes.
// The workspace must be connected to a cluster.
func (ws *Workspace) ImageDestination(ctx context.Context) (string, error) {
	var d delivery
	defer d.close()
	err := d.open(ctx, ws.client.(*kubernetes.Client))
	return d.route.Name, cmp.Or(err, d.mismatch())
}

// LoadImages builds the images of ddsctl that a lab, its manifests and its traffic client use, and copies them into
// a cluster.
func (ws *Workspace) LoadImages(ctx context.Context, cluster *kubernetes.Client, lab *labs.Lab) error {
	var d delivery
	defer d.close()

	refs, err := lab.ManifestImages()
	if err != nil {
		return err
	}
	refs = append(refs, serviceImages(lab, 0)...)
	slices.Sort(refs)
	return ws.load(ctx, &d, cluster, slices.Compact(refs))
}

// provideImages is like LoadImages, but the cluster may already have the images. A failure is therefore only an error if
// the image of a service is certainly missing.
func (ws *Workspace) provideImages(ctx context.Context, cluster *kubernetes.Client, lab *labs.Lab) error {
	var d delivery
	defer d.close()
	err := ws.load(ctx, &d, cluster, serviceImages(lab, 0))
	if err == nil || ctx.Err() != nil {
		return ctx.Err()
	}
	needed := serviceImages(lab, 1)
	if missing := slices.DeleteFunc(slices.Clone(needed), func(ref string) bool { return !d.lacks(ctx, ref) }); len(missing) > 0 {
		return hint.Wrap(fmt.Errorf("the cluster's nodes do not have %s: %w", strings.Join(missing, ", "), err), "%s",
			strings.TrimSpace(hint.Of(err)+"\nif you have just loaded the images yourself, try again in a minute, when the nodes list them"))
	}
	unlisted := slices.DeleteFunc(withHelper(needed), func(ref string) bool { return len(d.nodes) > 0 && d.holders(ref) == len(d.nodes) })
	switch {
	case len(unlisted) > 0:
		ws.warnWithHint(fmt.Errorf("the cluster's nodes may not have %s: %w", strings.Join(unlisted, ", "), err))
	case !errors.Is(err, errNoRoute):
		ws.Say("note: the lab uses the images that the cluster already has: %v", err)
	}
	return nil
}

func (ws *Workspace) warnWithHint(err error) {
	ws.Warn(strings.TrimSpace(err.Error() + "\n" + hint.Of(err)))
}

// load opens a delivery, and sends images and that of the helpers through it.
func (ws *Workspace) load(ctx context.Context, d *delivery, cluster *kubernetes.Client, refs []string) error {
	if err := d.open(ctx, cluster); err != nil {
		return err
	}
	if err := d.mismatch(); err != nil {
		ws.warnWithHint(err)
	}
	progress := ws.Progress()
	defer progress.Close()
	var requests []supply.Request
	for _, ref := range withHelper(refs) {
		requests = append(requests, supply.Request{Ref: ref})
	}
	local := supply.New(d.local, supply.Options{Address: d.local.Address()})
	ids, err := local.Ensure(ctx, requests, console.Steps(progress).Image)
	if err != nil {
		return fmt.Errorf("build the images for the cluster: %w", err)
	}
	for _, r := range requests {
		progress.Update("load "+r.Ref, "image "+r.Ref, output.Working, "copying to "+d.route.Name)
		err := local.Tag(ctx, ids[r.Ref], r.Ref) // another version of ddsctl may have taken the name
		if err == nil {
			err = d.route.Send(ctx, deliver.Image{Engine: d.local.Address(), Ref: r.Ref, ID: ids[r.Ref]})
		}
		if err != nil {
			progress.Drop("load " + r.Ref)
			return fmt.Errorf("copy the image %s to the cluster: %w", r.Ref, err)
		}
		progress.Update("load "+r.Ref, "image "+r.Ref, output.Done, "in "+d.route.Name)
		d.sent = append(d.sent, r.Ref)
	}
	return nil
}

// serviceImages returns the images of ddsctl that a lab uses for services with at least minScale containers.
func serviceImages(lab *labs.Lab, minScale int) (refs []string) {
	for _, name := range lab.Project.ServiceNames() {
		service := lab.Project.Services[name]
		ref := service.Image
		if images.IsOwn(ref) && service.GetScale() >= minScale && !slices.Contains(refs, ref) {
			refs = append(refs, ref)
		}
	}
	return refs
}

// withHelper returns a copy of refs that begins with the image of the helpers.
func withHelper(refs []string) []string {
	others := slices.DeleteFunc(slices.Clone(refs), func(ref string) bool { return ref == helperImage })
	return append([]string{helperImage}, others...)
}
