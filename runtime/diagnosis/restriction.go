package diagnosis

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// This file recognizes and explains the ways of installing an engine that restrict labs, whatever its kernel offers:
// Docker's snap, userns-remap, rootless engines and SELinux.

// Snap returns an error if the engine cannot start containers with no-new-privileges, which all labs of the catalogue
// and all helpers set. AppArmor forbids a confined daemon to change the profile of such a process (Launchpad 1908448).
// Leaving the option out would silently weaken the confinement of strangers' labs.
func Snap(info engine.Info) error {
	if !info.ConfinedSnap {
		return nil
	}
	return hint.Wrap(errors.New("this Docker is a snap, which cannot start containers with no-new-privileges"),
		"install Docker from packages instead: `sudo snap remove docker` (this removes its containers, images and "+
			"volumes), then `sudo apt-get install docker.io`")
}

// Remap returns an error if the engine cannot start a wire, which keeps the journal of all faults. To start it all the
// same, ddsctl would have to run it as the machine's real root, which the administrator has chosen to prevent.
func Remap(info engine.Info) error {
	if !info.RemapsUsers {
		return nil
	}
	return RemappedUsers.Explain(errors.New("it keeps ddsctl's helper out of the machine's network"))
}

// InfoOf returns what an engine says about itself, or the zero value, which has no restrictions.
func InfoOf(ctx context.Context, e any) (info engine.Info) {
	if described, ok := e.(interface {
		Info(ctx context.Context) (engine.Info, error)
	}); ok {
		info, _ = described.Info(ctx) // the next call reports an engine that does not respond
	}
	return info
}

// Rootless is the reason why a wire can do nothing if its "host" network is the real one of the machine: the bridges
// are then in another network namespace, and its capabilities count only there.
const Rootless = "the engine is rootless, and gives the wire no access to the lab's networks"

// RootlessAdvice is the next step after Rootless.
const RootlessAdvice = "use an engine that runs as root (on a Mac or Windows: `podman machine set --rootful`), or " +
	"start rootless Docker with DOCKERD_ROOTLESS_ROOTLESSKIT_DETACH_NETNS=false"

// LimitsAdvice is the next step if an engine cannot limit a container's processor time or memory.
const LimitsAdvice = "limits and paused nodes need an engine that runs as root, or control groups version 2 whose " +
	"controllers cpu, memory and pids are delegated to your user (Delegate= in systemd's user@.service)"

// InUserNamespace reports whether this process's root is not the machine's.
func InUserNamespace() bool { return inUserNamespace(os.DirFS("/proc")) }

func inUserNamespace(proc fs.FS) bool {
	users, err := fs.ReadFile(proc, "self/uid_map")
	return err == nil && !slices.Equal(strings.Fields(string(users)), []string{"0", "0", "4294967295"})
}

// UnderSELinux reports whether SELinux confines this process as a container.
func UnderSELinux() bool { return underSELinux(os.DirFS("/proc")) }

func underSELinux(proc fs.FS) bool {
	label, _ := fs.ReadFile(proc, "self/attr/current") // there is none without a security module
	return strings.Contains(string(label), ":container_t:")
}

// KernelAdvice returns the next step for a feature that the kernel has refused. Under SELinux the kernel probably has
// it, because some policies, such as that of RHEL 9, do not let a container cause a module to be loaded.
func KernelAdvice(selinux bool, otherwise string) string {
	if !selinux {
		return otherwise
	}
	return "SELinux may keep the wire from loading kernel modules: on the engine's machine, run `sudo modprobe -a " +
		"nf_tables nft_compat nft_queue nfnetlink_queue nft_dup_ipv4 nft_dup_ipv6 br_netfilter`, then remove the lab " +
		"and start it again; if that does not help: " + otherwise
}
