package workspace

import (
	"cmp"
	"os"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/owner"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// Environment variables that stand in for flags, and the one with the registry from which a cluster pulls ddsctl's own
// images.
const (
	RuntimeVariable  = "DDSCTL_RUNTIME"
	HostVariable     = "DDSCTL_HOST"
	LabVariable      = "DDSCTL_LAB"
	registryVariable = "DDSCTL_REGISTRY"
)

// sandboxVariable passes a sandbox on to the commands that run in it.
const sandboxVariable = "DDSCTL_SANDBOX"

// Values of --runtime.
const (
	RuntimeDocker     = "docker"
	RuntimeKubernetes = "kubernetes"
)

// Config selects the engine, and the lab that commands use by default. Whatever runs a command for another one, in
// this process or in a new one, passes on the whole value.
type Config struct {
	Runtime    string // RuntimeDocker or RuntimeKubernetes
	Host       string // address of the engine, or a context of the kubeconfig; "" means the engine's own default
	DefaultLab string // name of the lab to use if several are running and the command names none

	ShowLogs bool // see labs.Lab.ShowLogs

	Sandbox sandbox.Sandbox // see InSandbox
}

// ConfigFromEnv returns the Config that the environment describes.
func ConfigFromEnv() Config {
	return Config{
		Runtime:    cmp.Or(os.Getenv(RuntimeVariable), RuntimeDocker),
		Host:       os.Getenv(HostVariable),
		DefaultLab: os.Getenv(LabVariable),
		ShowLogs:   labs.ShowLogsFromEnv(),
		Sandbox:    sandbox.Sandbox(os.Getenv(sandboxVariable)),
	}
}

// WithLab returns a copy with another default lab. An empty name changes nothing.
func (c Config) WithLab(name string) Config {
	c.DefaultLab = cmp.Or(name, c.DefaultLab)
	return c
}

// InCluster reports whether labs run in a Kubernetes cluster.
func (c Config) InCluster() bool { return c.Runtime == RuntimeKubernetes }

// Environ returns the environment for a new process in which ddsctl, and Docker's own client, use this Config.
func (c Config) Environ() []string {
	env := append(os.Environ(), RuntimeVariable+"="+c.Runtime, HostVariable+"="+c.Host, LabVariable+"="+c.DefaultLab)
	if c.ShowLogs {
		env = append(env, labs.ShowLogsVariable+"=1")
	}
	if c.Sandbox != "" {
		env = append(env, sandboxVariable+"="+string(c.Sandbox))
	}
	if c.InCluster() {
		name, _ := owner.InCluster()               // the new process reports an error
		env = append(env, owner.Variable+"="+name) // it may have another state folder
	}
	if c.Host != "" && !c.InCluster() {
		env = append(env, "DOCKER_HOST="+c.Host)
	}
	return env
}
