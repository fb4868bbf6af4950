// Command labimages builds the images of a lab. It needs only a part of ddsctl's packages, so `make lab` compiles it
// first, and runs it while the other packages compile. It is not part of a release.
//
//	labimages LAB
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: labimages LAB")
		os.Exit(2)
	}
	if err := run(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, "build the lab's images in advance:", err)
		os.Exit(1)
	}
}

func run(ref string) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	lab, err := labs.Open(ctx, ref, labs.Options{})
	if err != nil {
		return err
	}
	client, err := docker.New(ctx, docker.Options{})
	if err != nil {
		return err
	}
	defer func() { _ = client.Close() }()
	requests := withoutProgram(supply.Requests(lab.Project))
	_, err = supply.New(client, supply.Options{Address: client.Address()}).Ensure(ctx, requests, nil)
	return err
}

// withoutProgram returns the requests for those of ddsctl's own images that can be built before ddsctl exists.
func withoutProgram(requests []supply.Request) []supply.Request {
	return slices.DeleteFunc(requests, func(r supply.Request) bool {
		name, own := images.Own(r.Ref)
		return !own || name == images.Node
	})
}
