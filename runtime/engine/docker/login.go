package docker

import (
	"fmt"

	"github.com/distribution/reference"
	"github.com/docker/cli/cli/config/credentials"
	"github.com/moby/moby/api/pkg/authconfig"
	"github.com/moby/moby/api/types/registry"

	"github.com/ddsctl/ddsctl/runtime/hint"
)

// registryAuth returns the login for ref's registry, encoded for the engine, or "" if there is none. It finds what `docker login` has stored: in the
// configuration file, or in the program that credHelpers or credsStore name, such as docker-credential-osxkeychain.
func (c *Client) registryAuth(ref string) (string, error) {
	named, err := reference.ParseNormalizedNamed(ref)
	if err != nil {
		return "", nil // the engine reports the invalid name
	}
	domain := reference.Domain(named)
	file := readConfig(c.config) // read again: the user may log in while a long command runs
	if !file.ContainsAuth() {
		file.CredentialsStore = credentials.DetectDefaultStore(file.CredentialsStore)
	}
	login, err := file.GetAuthConfig(domain)
	if err != nil {
		return "", hint.Wrap(fmt.Errorf("read the login for %s: %w", domain, err),
			"see credsStore and credHelpers in %s; `docker login %s` stores a new login", file.Filename, domain)
	}
	if login.Username == "" && login.Password == "" && login.IdentityToken == "" && login.RegistryToken == "" {
		return "", nil
	}
	return authconfig.Encode(registry.AuthConfig{Username: login.Username, Password: login.Password, ServerAddress: login.ServerAddress,
		IdentityToken: login.IdentityToken, RegistryToken: login.RegistryToken})
}
