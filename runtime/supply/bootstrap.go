package supply

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
)

// debootstrap creates the base image's file system with mmdebstrap.
type debootstrap struct {
	environment func(string) string
	root        string // root for reading the host's apt configuration; "" means /
}

const bootstrapTool = "mmdebstrap"

// The suite that Base names.
const suite = "trixie"

// aptClean prevents apt from keeping downloads and package lists, as in Debian's own image, so that an installation
// only adds the installed files.
const aptClean = `DPkg::Post-Invoke { "rm -f /var/cache/apt/archives/*.deb /var/cache/apt/archives/partial/*.deb /var/cache/apt/*.bin || true"; }; ` +
	`Dir::Cache::pkgcache ""; Dir::Cache::srcpkgcache "";`

// configure is the last step inside the file system. It must be a single line, because mmdebstrap first checks whether
// it is a file name.
const configure = `echo '` + aptClean + `' > "$1/etc/apt/apt.conf.d/docker-clean"; ` +
	`rm -rf "$1"/var/lib/apt/lists/* "$1"/var/cache/apt/*.bin "$1"/var/log/* "$1"/etc/hostname "$1"/etc/resolv.conf`

// run writes the file system to layer as a tar archive. Users other than root need user namespaces; without them,
// mmdebstrap returns an error.
func (d debootstrap) run(ctx context.Context, layer io.Writer, say func(string)) error {
	path, err := exec.LookPath(bootstrapTool)
	if err != nil {
		return hint.Wrap(fmt.Errorf("%s is not installed", bootstrapTool), "install it (`sudo apt-get install %s`, or `make setup`), or `docker load` an image named %s", bootstrapTool, Base)
	}
	mirrors := readMirrors(os.DirFS(orRoot(d.root)))
	args := []string{"--variant=minbase", "--format=tar",
		`--aptopt=Acquire::Languages "none"`, `--aptopt=APT::Install-Recommends "false"`,
		"--dpkgopt=force-unsafe-io", // an unfinished file system is discarded, so it does not have to be synced to disk
		"--dpkgopt=path-exclude=/usr/share/man/*", "--dpkgopt=path-exclude=/usr/share/doc/*", "--dpkgopt=path-include=/usr/share/doc/*/copyright",
		"--dpkgopt=path-exclude=/usr/share/info/*", "--dpkgopt=path-exclude=/usr/share/locale/*",
		"--customize-hook=" + configure, suite, "-"}
	cmd := exec.CommandContext(ctx, path, append(args, mirrors.sources(suite)...)...)
	cmd.Stdout = layer
	stoppable.Group(cmd) // mmdebstrap waits for its child processes and cleans up; kill it only if it does not end
	cmd.Cancel = func() error { return stoppable.Signal(cmd, syscall.SIGTERM) }
	cmd.WaitDelay = 20 * time.Second
	stderr, err := cmd.StderrPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("start %s: %w", bootstrapTool, err)
	}
	last := follow(stderr, say)
	if err := cmd.Wait(); err != nil {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		return diagnose(fmt.Errorf("%s: %w\n  %s", bootstrapTool, err, strings.Join(last, "\n  ")))
	}
	return nil
}

func orRoot(dir string) string {
	if dir == "" {
		return "/"
	}
	return dir
}

// keptLines is the number of output lines that an error contains.
const keptLines = 8

// follow passes on each line and keeps the last ones.
func follow(r io.Reader, say func(string)) (last []string) {
	scanner := bufio.NewScanner(r)
	for scanner.Scan() {
		line := strings.TrimSpace(scanner.Text())
		if line == "" || strings.HasSuffix(line, "0.00%") { // a progress bar
			continue
		}
		say(line)
		last = append(last, line)
		last = last[max(0, len(last)-keptLines):]
	}
	if err := scanner.Err(); err != nil && !errors.Is(err, os.ErrClosed) {
		say(err.Error())
		_, _ = io.Copy(io.Discard, r) // so that the tool does not block
	}
	return last
}

// diagnose adds a hint to common failures.
func diagnose(err error) error {
	text := err.Error()
	switch {
	case strings.Contains(text, "NO_PUBKEY"), strings.Contains(text, "not signed"), strings.Contains(text, "keyring"):
		return hint.Wrap(err, "install Debian's keys: `sudo apt-get install debian-archive-keyring`")
	case strings.Contains(text, "unshare"), strings.Contains(text, "subuid"), strings.Contains(text, "newuidmap"):
		return hint.Wrap(err, "run it as root, or enable user namespaces: install the packages uidmap and fakeroot, and add a line for the user to /etc/subuid and /etc/subgid")
	}
	return diagnosis.Mirror(err)
}
