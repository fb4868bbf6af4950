package engine

import "strings"

// This file recognizes the control group of a container by its name.

// CgroupBelongs reports whether the control group with this name or path holds the processes of the container with the
// given ID.
//
// Every runtime puts the ID into the name: ID, docker-ID.scope, libpod-ID, crio-ID.scope. Podman and CRI-O also name the
// group of conmon, the container's supervisor, after it: libpod-conmon-ID.scope, crio-conmon-ID.
func CgroupBelongs(group, id string) bool {
	return strings.Contains(group, id) && !strings.Contains(group, "conmon-"+id)
}
