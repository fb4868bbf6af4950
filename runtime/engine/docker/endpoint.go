package docker

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/docker/cli/cli/config"
	"github.com/docker/cli/cli/config/configfile"
	dockercontext "github.com/docker/cli/cli/context"
	contextendpoint "github.com/docker/cli/cli/context/docker"
	"github.com/docker/cli/cli/context/store"
	"github.com/docker/cli/opts"
	"github.com/moby/moby/client"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// endpoint is the address of an engine, with its certificates, and the setting that it comes from.
type endpoint struct {
	contextendpoint.Endpoint
	source string
}

// configFolder returns the folder of Docker's client configuration.
func configFolder(o Options) string {
	if dir := o.Environment("DOCKER_CONFIG"); dir != "" {
		return dir
	}
	return filepath.Join(o.Home, ".docker")
}

// locate finds the engine in the same order as Docker's own client: --host, DOCKER_HOST, DOCKER_CONTEXT, the current context. If none of
// them is set, it takes the first of the usual sockets that accepts a connection.
func locate(o Options, file *configfile.ConfigFile) (endpoint, error) {
	if o.Host != "" {
		return fromAddress(o, o.Host, "--host")
	}
	if host := o.Environment("DOCKER_HOST"); host != "" {
		return fromAddress(o, host, "DOCKER_HOST")
	}
	name, source := o.Environment("DOCKER_CONTEXT"), "DOCKER_CONTEXT"
	if name == "" {
		name, source = file.CurrentContext, "the current Docker context"
	}
	if name != "" && name != "default" {
		return fromContext(configFolder(o), name, source)
	}
	found := firstAnswering(candidates(o.Environment, o.Home))
	return fromAddress(o, found.host, found.source)
}

// fromAddress returns the endpoint for an address. Docker's client accepts an address without a scheme or a port, and so does this.
func fromAddress(o Options, host, source string) (endpoint, error) {
	fail := func(err error) (endpoint, error) {
		return endpoint{}, hint.Wrap(fmt.Errorf("engine address %s (%s): %w", host, source, err),
			"an address looks like unix:///var/run/docker.sock, tcp://HOST:2376 or ssh://USER@HOST")
	}
	tls, skipVerify, err := certificates(o)
	if err != nil {
		return fail(err)
	}
	parsed, err := opts.ParseHost(tls != nil, host)
	if err != nil {
		return fail(err)
	}
	meta := contextendpoint.EndpointMeta{Host: parsed, SkipTLSVerify: skipVerify}
	return endpoint{contextendpoint.Endpoint{EndpointMeta: meta, TLSData: tls}, source}, nil
}

// certificates reads the TLS files that DOCKER_TLS_VERIFY or DOCKER_TLS ask for, from DOCKER_CERT_PATH or the configuration folder. Any value
// turns TLS on, "0" included, as in Docker's client. DOCKER_TLS alone does not verify the engine's certificate.
func certificates(o Options) (data *dockercontext.TLSData, skipVerify bool, err error) {
	verify := o.Environment(client.EnvTLSVerify) != ""
	if !verify && o.Environment("DOCKER_TLS") == "" {
		return nil, false, nil
	}
	dir := o.Environment(client.EnvOverrideCertPath)
	if dir == "" {
		dir = configFolder(o)
	}
	optional := func(name string) string {
		path := filepath.Join(dir, name)
		if _, err := os.Stat(path); os.IsNotExist(err) {
			return ""
		}
		return path
	}
	data, err = dockercontext.TLSDataFromFiles(filepath.Join(dir, "ca.pem"), optional("cert.pem"), optional("key.pem"))
	return data, !verify, err
}

// fromContext returns the endpoint of a Docker context.
func fromContext(dir, name, source string) (endpoint, error) {
	found, err := readContext(dir, name)
	if err != nil {
		return endpoint{}, hint.Wrap(fmt.Errorf("%w: docker context %q (from %s): %w", engine.ErrUnreachable, name, source, err),
			"`docker context ls` lists the contexts; `docker context use default` goes back to the local engine")
	}
	return endpoint{found, "docker context " + name}, nil
}

func readContext(dir, name string) (contextendpoint.Endpoint, error) {
	types := store.NewConfig(func() any { return &map[string]any{} },
		store.EndpointTypeGetter(contextendpoint.DockerEndpoint, func() any { return &contextendpoint.EndpointMeta{} }))
	contexts := store.New(filepath.Join(dir, "contexts"), types)
	stored, err := contexts.GetMetadata(name)
	if err != nil {
		return contextendpoint.Endpoint{}, err
	}
	meta, err := contextendpoint.EndpointFromContext(stored)
	if err != nil {
		return contextendpoint.Endpoint{}, err
	}
	if meta.Host == "" {
		return contextendpoint.Endpoint{}, fmt.Errorf("it names no docker endpoint")
	}
	return contextendpoint.WithTLSData(contexts, name, meta)
}

// readConfig reads Docker's client configuration. A missing or broken file counts as an empty one: Docker's client warns about it and goes on.
func readConfig(dir string) *configfile.ConfigFile {
	file, err := config.Load(dir)
	if err != nil {
		return configfile.New(filepath.Join(dir, config.ConfigFileName))
	}
	return file
}
