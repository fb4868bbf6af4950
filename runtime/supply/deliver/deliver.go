// Package deliver copies images from the container engine of this machine to a Kubernetes cluster. It runs the cluster's own
// tool, which knows its nodes.
//
//	if route, ok := deliver.To(deliver.Cluster{Context: "kind-kind"}); ok {
//		err = route.Send(ctx, deliver.Image{Engine: address, Ref: "ddsctl/redis", ID: id})
//	}
package deliver

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/distribution/reference"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Cluster is what is known about a cluster.
type Cluster struct {
	// Context is its name in the kubeconfig.
	Context string
	// Registry is the prefix of the names under which it pulls ddsctl's images, or "".
	Registry string
	// Containerd contains the paths of the sockets of its nodes, separated by commas.
	Containerd string
	// Minikube is the name of its minikube profile, or "".
	Minikube string
	// Nodes contains the names of its nodes, separated by commas. Runtime is their container runtime, such as docker.
	Nodes, Runtime string
}

// Image is an image in a container engine.
type Image struct {
	// Engine is the address of the engine, in the form of DOCKER_HOST.
	Engine  string
	Ref, ID string
}

// Route is a way to copy images to a cluster.
type Route struct {
	// Name describes the destination.
	Name string
	// Send copies an image, and returns when the cluster can use it.
	Send func(context.Context, Image) error
	// Program is the program that Send needs.
	Program string
	// Offers is nil unless the nodes pull images from somewhere. It reports whether an image is known to be there, for
	// an architecture.
	Offers func(ctx context.Context, i Image, arch string) bool
}

// minikube and k3d exit with 0 even if a node did not get the image. These are the lines that they log in that case.
// k3d's direct mode returns the error, but it sometimes hangs or fails by itself.
var (
	minikubeFailure = lazyre.New(
		`Failed to load cached images.*|failed pushing to: +\S.*|The image .* unable to add it to cache`)
	k3dFailure = lazyre.New(`failed to import images in node.*`)
)

// sharing matches the contexts of clusters that can run their Pods in the Docker engine of the same product.
var sharing = lazyre.New(`^(docker-desktop|rancher-desktop|orbstack|colima(-.+)?)$`)

// To returns the route to a cluster, and false if none is known.
func To(c Cluster) (Route, bool) {
	tool, name, named := strings.Cut(c.Context, "-")
	switch {
	case c.Registry != "":
		return Route{Name: c.Registry, Program: "docker", Offers: c.inRegistry, Send: c.push}, true
	case c.Containerd != "":
		return Route{Name: "containerd", Program: "ctr", Send: each(c.Containerd, Image.importInto)}, true
	case c.Minikube != "", tool == "minikube":
		return command(minikubeFailure, "minikube", "image", "load", "--alsologtostderr", "--profile="+cmp.Or(c.Minikube, c.Context)), true
	case tool == "kind" && named:
		return command(nil, "kind", "load", "docker-image", "--name="+name), true
	case tool == "k3d" && named:
		return command(k3dFailure, "k3d", "image", "import", "--cluster="+name), true
	case sharing.MatchString(c.Context) && c.Runtime == "docker":
		return Route{Name: c.Context, Program: "docker", Send: each(c.Nodes, Image.requireEngine)}, true
	case c.Context == "docker-desktop" && c.Runtime == "containerd":
		// With the provisioner kind, the nodes are containers. They pull from the engine through a mirror, but they would
		// keep the first version of an image.
		mirrored := func(context.Context, Image, string) bool { return true }
		return Route{Name: c.Context, Program: "docker", Offers: mirrored, Send: each(c.Nodes, Image.importIntoContainer)}, true
	}
	return Route{}, false
}

// each returns a function that sends an image to all destinations in a list with commas.
func each(list string, send func(Image, context.Context, string) error) func(context.Context, Image) error {
	return func(ctx context.Context, i Image) (err error) {
		for destination := range strings.SplitSeq(list, ",") {
			err = errors.Join(err, send(i, ctx, destination))
		}
		return err
	}
}

// command returns a route that runs a program with the image's name as its last argument. If failure is not nil and
// matches the program's output, the program has failed despite its exit code.
func command(failure *lazyre.Regexp, program string, args ...string) Route {
	return Route{Name: program, Program: program, Send: func(ctx context.Context, i Image) error {
		name, err := i.name()
		if err != nil {
			return err
		}
		cmd := i.command(ctx, program, append(args[:len(args):len(args)], reference.FamiliarString(name))...)
		log, err := cmd.CombinedOutput()
		if err != nil {
			return failed(cmd, err, infoLines.ReplaceAllString(string(log), ""))
		}
		if failure != nil && failure.Match(log) {
			return failed(cmd, errors.New("a node did not get the image"), string(failure.Find(log)))
		}
		return nil
	}}
}

// infoLines matches the lines of minikube's log that are not about problems.
var infoLines = lazyre.New(`(?m)^I\d{4} .*\n`)

// name returns the image's name with a tag. Without a tag, `docker save` would write all versions.
func (i Image) name() (reference.Named, error) { return reference.ParseDockerRef(i.Ref) }

// remote returns the name of an image in the cluster's registry.
func (c Cluster) remote(i Image) string { return strings.TrimSuffix(c.Registry, "/") + "/" + i.Ref }

func (c Cluster) inRegistry(ctx context.Context, i Image, arch string) bool {
	manifests, err := i.run(ctx, "docker", "manifest", "inspect", "--verbose", c.remote(i))
	return err == nil && strings.Contains(manifests, `"architecture": "`+arch+`"`)
}

func (c Cluster) push(ctx context.Context, i Image) error {
	remote := c.remote(i)
	if _, err := i.run(ctx, "docker", "tag", i.ID, remote); err != nil {
		return err
	}
	_, pushed := i.run(ctx, "docker", "push", remote)
	_, untagged := i.run(context.WithoutCancel(ctx), "docker", "rmi", remote) // the second name would keep a replaced image on the disk
	return errors.Join(pushed, untagged)
}

func (i Image) importInto(ctx context.Context, socket string) error {
	name, err := i.name()
	if err != nil {
		return err
	}
	images := func(args ...string) (string, error) {
		return i.run(ctx, "ctr", append([]string{"--address", socket, "--namespace", "k8s.io", "images"}, args...)...)
	}
	list, err := images("list")
	if err != nil || listed(list, name.String(), i.ID) {
		return err
	}
	return i.withArchive(ctx, func(path string) error {
		_, err := images("import", path)
		return err
	})
}

// importIntoContainer imports the image into a node that is a container of the image's engine.
func (i Image) importIntoContainer(ctx context.Context, node string) error {
	return i.withArchive(ctx, func(path string) error {
		archive, err := os.Open(path)
		if err != nil {
			return err
		}
		defer func() { _ = archive.Close() }()
		cmd := i.command(ctx, "docker", "exec", "--interactive", node, "ctr", "--namespace", "k8s.io", "images", "import", "-")
		cmd.Stdin = archive
		log, err := cmd.CombinedOutput()
		return failed(cmd, err, string(log))
	})
}

// withArchive calls use with the path of a temporary archive of the image.
func (i Image) withArchive(ctx context.Context, use func(path string) error) error {
	name, err := i.name()
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "ddsctl-image-*")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	archive := filepath.Join(dir, "image.tar")
	if _, err := i.run(ctx, "docker", "save", "--output", archive, name.String()); err != nil {
		return err
	}
	return use(archive)
}

// requireEngine returns an error unless the image's engine is the one of a node. Both are named after their machine.
func (i Image) requireEngine(ctx context.Context, node string) error {
	machine, err := i.run(ctx, "docker", "info", "--format", "{{.Name}}")
	if machine = strings.TrimSpace(machine); err != nil || strings.EqualFold(machine, node) {
		return err
	}
	return hint.Wrap(fmt.Errorf("the engine at %s runs on %s, but the cluster uses the engine on %s", i.Engine, machine, node),
		"select the cluster's engine with `docker context use NAME` or DOCKER_HOST")
}

// listed reports whether a name refers to the image with this ID in the output of `ctr images list`. The node lists each
// image under its name and under its ID.
func listed(list, name, id string) bool {
	digests := map[string]string{}
	for line := range strings.Lines(list) {
		if fields := strings.Fields(line); len(fields) > 2 {
			digests[fields[0]] = fields[2]
		}
	}
	return digests[name] != "" && (digests[name] == digests[id] || digests[name] == id)
}

// command returns a command that uses the image's engine.
func (i Image) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = append(os.Environ(), "DOCKER_HOST="+i.Engine)
	return cmd
}

// run runs a program that uses the image's engine, and returns its output.
func (i Image) run(ctx context.Context, program string, args ...string) (string, error) {
	cmd := i.command(ctx, program, args...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	return string(out), failed(cmd, err, stderr.String())
}

// failed adds the command and its log to an error. It returns nil if err is nil.
func failed(cmd *exec.Cmd, err error, log string) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w%s", strings.Join(cmd.Args, " "), err, strings.TrimRight(": "+log, ": \n"))
}
