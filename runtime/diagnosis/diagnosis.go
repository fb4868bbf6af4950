// Package diagnosis recognizes why a first start fails, and has the advice for each cause. `ddsctl doctor` and a failed
// `ddsctl lab up` share it, and docs/troubleshooting.md quotes each cause. It also explains the ways of installing an
// engine that restrict labs, such as rootless mode.
package diagnosis

import (
	"errors"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Cause is a known reason for a failure. Use errors.Is to find one in an error.
type Cause struct{ Text, Advice string }

func (c *Cause) Error() string { return c.Text }

const fromAFile = "get a file from `ddsctl image export` on another machine, and run `ddsctl image import FILE`"

// The causes.
var (
	FullDisk = &Cause{"the engine's disk is full",
		"free some disk space: `docker system df` shows what the engine uses, and `docker builder prune` and " +
			"`docker image prune` remove unused data; or enlarge that disk (Docker Desktop: Settings, Resources)"}
	ExpiredLogin = &Cause{"the registry has refused your stored login",
		"renew it with `docker login`, or remove it with `docker logout`; add the registry unless it is Docker Hub"}
	PullLimit = &Cause{"the registry's limit for pulls is reached",
		"everyone behind your network's address shares the limit, so run `docker login` to get your own; or " +
			fromAFile}
	NoMirror = &Cause{"no Debian mirror can be reached",
		"check the network; behind a proxy, set http_proxy to an address that containers can reach, not 127.0.0.1; " +
			"without internet, " + fromAFile}
	RoutedRanges = &Cause{"routes of this machine cover the engine's address ranges",
		"leave the VPN that sets these routes, or put a range outside them into `default-address-pools` in the " +
			"engine's daemon.json, and restart the engine"}
	UsedRanges = &Cause{"the engine has no address range left",
		"`docker network ls` shows which networks have them, and `docker network prune` removes unused ones; if " +
			"there are only a few, leave your VPN, or set `default-address-pools` in the engine's daemon.json"}
	RemappedUsers = &Cause{"no fault works with the engine's setting userns-remap",
		"remove `userns-remap` from the engine's daemon.json and restart it, or set DOCKER_HOST to another engine"}
)

// Explain puts the cause in front of an error, and makes its advice the next step.
func (c *Cause) Explain(err error) error {
	if !errors.Is(err, c) {
		err = fmt.Errorf("%w: %w", c, err)
	}
	return hint.Wrap(err, "%s", c.Advice)
}

// Prefer makes the advice for a cause in err the next step again, after callers have added more general ones.
func Prefer(err error) error {
	if cause, ok := errors.AsType[*Cause](err); ok {
		return cause.Explain(err)
	}
	return err
}

// The words of engines, registries and apt.
var (
	noSpace = lazyre.New(`(?i)no space left on device|don't have enough free space|disk quota exceeded`)
	limited = lazyre.New(`(?i)toomanyrequests|pull rate limit|429 Too Many Requests`)
	expired = lazyre.New(`(?i)token (is|has) expired|incorrect username or password`)
	refused = lazyre.New(`(?i)unauthorized|authentication required|failed to fetch oauth token|denied: denied`)
	private = lazyre.New(`access denied|denied:|failed to authorize|no basic auth credentials`)
	noReply = lazyre.New(`Could not (resolve|connect)|Temporary failure resolving|Connection failed|` +
		`Unable to connect|Cannot initiate the connection|Failed to fetch|NOSPLIT`)
)

// LacksSpace reports whether an error is about a full disk.
func LacksSpace(err error) bool { return noSpace.MatchString(err.Error()) }

// noMountSource matches the errors of Docker, Podman and Docker Desktop for a path that they cannot mount.
var noMountSource = lazyre.New(`bind source path does not exist|statfs .*: no such file or directory|` +
	`(?i:mounts denied)|is not shared from the host`)

// LacksMountSource reports whether an error is about a bind mount whose source the engine's machine does not have.
func LacksMountSource(err error) bool { return err != nil && noMountSource.MatchString(err.Error()) }

// RefusesLogin reports whether a pull or build may have failed because of the login that it has sent.
func RefusesLogin(err error) bool {
	return err != nil && (expired.MatchString(headline(err)) || refused.MatchString(headline(err)))
}

// NeedsLogin reports whether a pull or build without a login has failed because its image is not public.
func NeedsLogin(err error) bool {
	return err != nil && (RefusesLogin(err) || private.MatchString(headline(err)))
}

// Registry explains the error of a pull or build if a registry has refused it for a known reason.
func Registry(err error) error {
	switch {
	case limited.MatchString(headline(err)):
		return PullLimit.Explain(err)
	case expired.MatchString(headline(err)):
		return ExpiredLogin.Explain(err)
	}
	return err
}

// headline leaves out the output of a build's own commands, which may talk to other servers.
func headline(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}

// Mirror explains an error with the output of apt, if that could not download something.
func Mirror(err error) error {
	if noReply.MatchString(err.Error()) && !LacksSpace(err) {
		return NoMirror.Explain(err)
	}
	return err
}
