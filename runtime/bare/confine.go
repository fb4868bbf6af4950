package bare

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/paths"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// namePrefix begins the name of each container.
const namePrefix = "ddsctl-check-"

// The limits for a node that has none.
const (
	defaultMemory    = 512 << 20
	defaultProcesses = 1024
)

const temporaryFolder = "/tmp"

// confined returns the container that replaces a node. It takes only the listed settings from the node, so a setting
// that widens the node's rights never reaches it. It has none of the lab's labels, so no command takes it for a node.
func confined(node engine.ContainerSpec, lifetime time.Duration) (engine.ContainerSpec, error) {
	from := node.Service
	if from.Build != nil {
		return engine.ContainerSpec{}, errors.New("its image is built from the lab's files, and may have older ones")
	}
	mounts, err := mountsOf(node)
	if err != nil {
		return engine.ContainerSpec{}, err
	}

	spec := engine.ContainerSpec{
		Name: namePrefix + strings.ToLower(rand.Text()[:8]), NetworkMode: "none", Files: node.Files, Mounts: mounts,
	}
	s := &spec.Service
	s.Image, s.Platform = from.Image, from.Platform
	s.User, s.WorkingDir, s.Hostname = from.User, from.WorkingDir, from.Hostname
	s.Environment, s.Tmpfs = from.Environment, from.Tmpfs

	s.Entrypoint = types.ShellCommand{"sleep", strconv.Itoa(int(lifetime.Seconds()))}
	s.HealthCheck = &types.HealthCheckConfig{Disable: true}

	s.ReadOnly = true
	s.CapDrop, s.SecurityOpt = []string{"ALL"}, []string{"no-new-privileges:true"}
	s.MemLimit = cmp.Or(max(from.MemLimit, 0), defaultMemory)
	s.PidsLimit = cmp.Or(max(from.PidsLimit, 0), defaultProcesses)
	return spec, nil
}

// mountsOf returns the mounts for the container that replaces a node. The lab's folder is read-only. Instead of the
// data in the node's volumes, it gets an empty volume wherever the node can write.
func mountsOf(node engine.ContainerSpec) (mounts []engine.Mount, _ error) {
	for _, m := range node.Mounts {
		switch {
		case m.Kind == engine.MountTmpfs:
			mounts = append(mounts, m)
		case m.Kind == engine.MountVolume && !m.ReadOnly:
			mounts = append(mounts, engine.Mount{Kind: m.Kind, Target: m.Target})
		case m.Kind == engine.MountBind:
			if !isInside(node.Labels[engine.LabelWorkingDir], m.Source) {
				return nil, fmt.Errorf("it mounts %s, which is not in the lab's folder", m.Source)
			}
			m.ReadOnly = true
			mounts = append(mounts, m)
		}
	}

	if !slices.ContainsFunc(mounts, func(m engine.Mount) bool { return m.Target == temporaryFolder }) {
		mounts = append(mounts, engine.Mount{Kind: engine.MountTmpfs, Target: temporaryFolder, Mode: 0o1777})
	}
	return mounts, nil
}

// isInside reports whether a path exists, and is in a folder after all links have been followed.
func isInside(dir, name string) bool {
	dir, dirErr := filepath.EvalSymlinks(dir)
	name, nameErr := filepath.EvalSymlinks(name)
	if dirErr != nil || nameErr != nil {
		return false
	}

	_, inside := paths.Host.Inside(dir, name)
	return inside
}
