// Package sidecar tells apart the containers that share a network namespace. Packets carry only the namespace's
// addresses, so the wire names all of them after its owner. This package finds the container at each end of a
// connection, and describes the helper that reads the namespace's loopback interface. It opens nothing itself.
package sidecar

import (
	"crypto/rand"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Namespace is a network namespace that several nodes use.
type Namespace struct {
	Owner   engine.Container
	Members []engine.Container // including the owner
}

// Namespaces returns the shared namespaces of the nodes, by the ID of the owner.
func Namespaces(nodes []engine.Container) map[string]Namespace {
	byID := map[string]engine.Container{}
	for _, c := range nodes {
		byID[c.ID] = c
	}
	all := map[string]Namespace{}
	for _, c := range nodes {
		owner := c
		for range nodes { // no chain is longer
			if owner.NetworkOf == "" {
				break
			}
			owner = byID[owner.NetworkOf]
		}
		if owner.ID != "" && owner.NetworkOf == "" {
			all[owner.ID] = Namespace{Owner: owner, Members: append(all[owner.ID].Members, c)}
		}
	}
	for id, n := range all {
		if len(n.Members) < 2 {
			delete(all, id)
		}
	}
	return all
}

// Readable reports whether a helper may join the namespace, and has something to read there. An owner without an
// address is stopped or uses the host's network, whose loopback interface is not part of the lab.
func (n Namespace) Readable() bool {
	return n.Owner.Running() && len(n.Owner.Addresses) > 0 &&
		slices.ContainsFunc(n.Members, func(c engine.Container) bool { return c.ID != n.Owner.ID && c.Running() })
}

// Limits of the helper.
const (
	helperMemory = 256 << 20
	helperPids   = 64
)

// Helper returns the container that reads the namespace's loopback interface and serves linkreport.Method on its
// standard streams. It has no labels of the project, so it is not a node, and neither plans nor Docker Compose see it.
func (n Namespace) Helper(image string) engine.ContainerSpec {
	var s types.ServiceConfig
	s.Image, s.Command, s.User = image, types.ShellCommand{"node", "loopback"}, "0:0" // only root can use a capability
	s.CapDrop, s.CapAdd, s.SecurityOpt = []string{"ALL"}, []string{"NET_RAW"}, []string{"no-new-privileges:true"}
	s.ReadOnly, s.MemLimit, s.PidsLimit = true, helperMemory, helperPids
	name := n.Owner.Name + "-ddsctl-loopback-" + strings.ToLower(rand.Text()[:6]) // each watcher has its own
	return engine.ContainerSpec{Name: name, NetworkMode: "container:" + n.Owner.ID, Service: s}
}
