// Package deliver copies images from the container engine of this machine to a Kubernetes cluster. It runs the cluster's own
// tool, which knows its nodes.
//
//	if route, ok := deliver.To(deliver.Cluster{Context: "kind-kind"}); ok {
//		err = route.Send(ctx, deliver.Image{Engine: address, Ref: "ddsctl/redis", ID: id})
//	}
package deliver

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/distribution/reference"
)

// Cluster is what is known about a cluster.
type Cluster struct {
	// Context is its name in the kubeconfig.
	Context string
	// Registry is the prefix of the names under which it pulls ddsctl's images, or "".
	Registry string
	// Containerd contains the paths of the sockets of its nodes, separated by commas.
	Containerd string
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
}

// To returns the route to a cluster, and false if none is known.
func To(c Cluster) (Route, bool) {
	tool, name, named := strings.Cut(c.Context, "-")
	switch {
	case c.Registry != "":
		return Route{c.Registry, func(ctx context.Context, i Image) error { return i.push(ctx, c.Registry) }}, true
	case c.Containerd != "":
		return Route{"containerd", func(ctx context.Context, i Image) (err error) {
			for socket := range strings.SplitSeq(c.Containerd, ",") {
				err = errors.Join(err, i.importInto(ctx, socket))
			}
			return err
		}}, true
	case tool == "kind" && named:
		return command("kind", "load", "docker-image", "--name="+name), true
	case tool == "k3d" && named:
		return command("k3d", "image", "import", "--cluster="+name), true
	case tool == "minikube":
		return command("minikube", "image", "load", "--profile="+c.Context), true
	}
	return Route{}, false
}

// command returns a route that runs a program with the image's name as its last argument.
func command(program string, args ...string) Route {
	return Route{program, func(ctx context.Context, i Image) error {
		name, err := i.name()
		if err != nil {
			return err
		}
		_, err = i.run(ctx, program, append(args[:len(args):len(args)], reference.FamiliarString(name))...)
		return err
	}}
}

// name returns the image's name with a tag. Without a tag, `docker save` would write all versions.
func (i Image) name() (reference.Named, error) { return reference.ParseDockerRef(i.Ref) }

func (i Image) push(ctx context.Context, registry string) error {
	remote := strings.TrimSuffix(registry, "/") + "/" + i.Ref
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
	dir, err := os.MkdirTemp("", "ddsctl-image-*")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	archive := filepath.Join(dir, "image.tar")
	if _, err := i.run(ctx, "docker", "save", "--output", archive, name.String()); err != nil {
		return err
	}
	_, err = images("import", archive)
	return err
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

// run runs a program that uses the image's engine, and returns its output.
func (i Image) run(ctx context.Context, program string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = append(os.Environ(), "DOCKER_HOST="+i.Engine)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w%s", program, strings.Join(args, " "), err, strings.TrimRight(": "+stderr.String(), ": \n"))
	}
	return string(out), nil
}
