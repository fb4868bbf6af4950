package sandbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// A copy's ports lie above those of the catalogue, and below those that systems give to outgoing connections. A port
// that the engine chooses would change whenever its node restarts.
const (
	firstPort = 23000
	portCount = 9000
)

// portsFolder has a file for each port of an original, which contains the port of the copy.
const portsFolder = "ports"

// IsFree reports whether nothing listens on a TCP port of this machine.
func IsFree(ctx context.Context, port string) bool {
	for _, host := range []string{"", "127.0.0.1"} { // on macOS, the two do not exclude each other
		listener, err := new(net.ListenConfig).Listen(ctx, "tcp", net.JoinHostPort(host, port))
		if err != nil {
			return false
		}
		_ = listener.Close()
	}
	return true
}

// KeepPort lets the copies publish a port under its original number.
func (s Sandbox) KeepPort(port string) error { return s.assign(port, port) }

// assign records the copies' port for an original one, unless it has one.
func (s Sandbox) assign(port, own string) error {
	if err := os.Mkdir(s.Path(portsFolder), 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}

	file, err := os.OpenFile(s.Path(portsFolder, port), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return nil
	} else if err != nil {
		return err
	}
	_, err = file.WriteString(own)
	return errors.Join(err, file.Close())
}

// ports returns the ports of the copies, by those of their originals.
func (s Sandbox) ports() map[string]string {
	ports := map[string]string{}
	files, _ := os.ReadDir(s.Path(portsFolder)) // it does not exist until a copy has a port
	for _, file := range files {
		if own, err := os.ReadFile(s.Path(portsFolder, file.Name())); err == nil {
			ports[file.Name()] = string(own)
		}
	}
	return ports
}

// port returns the port that a copy publishes in place of another one, or "" to let the engine choose.
func (s Sandbox) port(ctx context.Context, published string) (string, error) {
	if number, _ := strconv.Atoi(published); number == 0 { // also for a range
		return "", nil
	}
	known := s.ports()
	if own, ok := known[published]; ok {
		return own, nil
	}

	taken := map[string]bool{}
	for _, own := range known {
		taken[own] = true
	}
	start := rand.IntN(portCount) // so that two sandboxes do not choose the same
	for i := range portCount {
		if own := strconv.Itoa(firstPort + (start+i)%portCount); !taken[own] && IsFree(ctx, own) {
			err := s.assign(published, own)
			return s.ports()[published], err
		}
	}
	return "", fmt.Errorf("no port from %d to %d is free", firstPort, firstPort+portCount-1)
}

const thisMachine = `(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])`

var (
	withPort    = lazyre.New(thisMachine + `:\d+`)
	withoutPort = lazyre.New(`\b(https?)(://` + thisMachine + `)([/?]|$)`)
	portFlag    = lazyre.New(`^(-[pP]|--port=?)(\d*)$`)

	defaultPorts = map[string]string{"http": "80", "https": "443"}
)

// Redirect returns the command line of a program on this machine with the ports of the copies in place of the original
// ones. It knows addresses such as 127.0.0.1:8080 and http://localhost/, and the options -p, -P and --port.
func (s Sandbox) Redirect(args []string) []string {
	if s == "" {
		return args
	}

	ports, args := s.ports(), slices.Clone(args)
	followsFlag := false
	for i, arg := range args {
		flag := portFlag.FindStringSubmatch(arg)
		switch {
		case flag != nil:
			args[i] = flag[1] + cmp.Or(ports[flag[2]], flag[2])
		case followsFlag:
			args[i] = cmp.Or(ports[arg], arg)
		default:
			args[i] = addPorts(replacePorts(arg, ports), ports)
		}
		followsFlag = flag != nil && flag[2] == ""
	}
	return args
}

// replacePorts changes the ports in the addresses of this machine.
func replacePorts(text string, ports map[string]string) string {
	return withPort.ReplaceAllStringFunc(text, func(address string) string {
		at := strings.LastIndex(address, ":") + 1
		return address[:at] + cmp.Or(ports[address[at:]], address[at:])
	})
}

// addPorts changes the ports that URLs of this machine have by default.
func addPorts(text string, ports map[string]string) string {
	return withoutPort.ReplaceAllStringFunc(text, func(url string) string {
		parts := withoutPort.FindStringSubmatch(url)
		if own, ok := ports[defaultPorts[parts[1]]]; ok {
			return parts[1] + parts[2] + ":" + own + parts[3]
		}
		return url
	})
}
