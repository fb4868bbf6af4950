package docker

import (
	"context"
	"fmt"
	"sync"

	"github.com/distribution/reference"
	"github.com/docker/cli/cli/config/configfile"
	"github.com/docker/cli/cli/config/credentials"
	"github.com/docker/cli/cli/config/types"
	"github.com/moby/buildkit/session/auth"
	"github.com/moby/moby/api/pkg/authconfig"
	"github.com/moby/moby/api/types/registry"
	"google.golang.org/grpc"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// logins finds what `docker login` has stored, for one pull or build: in the configuration file, or in the program that
// credHelpers or credsStore name, such as docker-credential-osxkeychain. Public images need no login, so a login that
// cannot be read counts as none, and matters only if the pull or build fails.
//
// It is also the Auth service of a BuildKit session. Of that, it implements only Credentials, so the engine fetches the
// tokens, as it does for a pull, and ddsctl never contacts an address that a registry names.
type logins struct {
	auth.UnimplementedAuthServer

	mu     sync.Mutex             // macOS's helper can hang if it runs twice at the same time
	file   *configfile.ConfigFile // nil means no logins
	failed error
	used   bool // a login was handed out
}

// logins reads the configuration again, because the user may log in while a long command runs.
func (c *Client) logins() *logins {
	file := readConfig(c.config)
	if !file.ContainsAuth() {
		file.CredentialsStore = credentials.DetectDefaultStore(file.CredentialsStore)
	}
	return &logins{file: file}
}

// withLogins runs a pull or build. If a registry refuses a login, it tries again without any, which is enough for
// public images.
func (c *Client) withLogins(out *reporter, try func(*logins) error) error {
	stored := c.logins()
	err := try(stored)
	if !diagnosis.RefusesLogin(err) || !stored.wereUsed() {
		return err
	}
	out.say(engine.ImageProgress{Text: diagnosis.ExpiredLogin.Text}, false)
	if again := try(&logins{}); !diagnosis.NeedsLogin(again) {
		return again
	}
	return diagnosis.ExpiredLogin.Explain(err)
}

func (l *logins) wereUsed() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.used
}

// of returns the login for a registry. It is empty if there is none.
func (l *logins) of(host string) registry.AuthConfig {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.file == nil {
		return registry.AuthConfig{}
	}
	login, err := l.file.GetAuthConfig(host)
	if err != nil {
		l.fail("the login for "+host, err)
		return registry.AuthConfig{}
	}
	l.used = l.used || !isEmpty(forEngine(login))
	return forEngine(login)
}

// all returns every login by its registry.
func (l *logins) all() map[string]registry.AuthConfig {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.file == nil {
		return nil
	}
	stored, err := l.file.GetAllCredentials()
	if err != nil {
		l.fail("the registry logins", err)
	}
	all := map[string]registry.AuthConfig{}
	for host, login := range stored {
		all[host] = forEngine(login)
		l.used = true
	}
	return all
}

func (l *logins) fail(what string, err error) {
	l.failed = hint.Wrap(fmt.Errorf("read %s: %w", what, err),
		"see credsStore and credHelpers in %s; `docker login` stores a new login", l.file.Filename)
}

// explain adds the reason to the error of a pull or build, if a login could not be read.
func (l *logins) explain(err error) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if err == nil || l.failed == nil {
		return err
	}
	return hint.Wrap(fmt.Errorf("%w\n%w", err, l.failed), "%s", hint.Of(l.failed))
}

func forEngine(login types.AuthConfig) registry.AuthConfig {
	return registry.AuthConfig{Username: login.Username, Password: login.Password, ServerAddress: login.ServerAddress,
		IdentityToken: login.IdentityToken, RegistryToken: login.RegistryToken}
}

func isEmpty(login registry.AuthConfig) bool {
	return login.Username == "" && login.Password == "" && login.IdentityToken == "" && login.RegistryToken == ""
}

// header returns the login for ref's registry, encoded for a pull, or "" if there is none.
func (l *logins) header(ref string) (string, error) {
	named, err := reference.ParseNormalizedNamed(ref)
	if err != nil {
		return "", nil // the engine reports the invalid name
	}
	login := l.of(reference.Domain(named))
	if isEmpty(login) {
		return "", nil
	}
	return authconfig.Encode(login)
}

// Register implements session.Attachable.
func (l *logins) Register(server *grpc.Server) { auth.RegisterAuthServer(server, l) }

// Credentials returns the login for the registry that has asked BuildKit for one.
func (l *logins) Credentials(_ context.Context, request *auth.CredentialsRequest) (*auth.CredentialsResponse, error) {
	host := request.GetHost()
	if host == "registry-1.docker.io" { // the server of Docker Hub
		host = "docker.io"
	}
	login := l.of(host)
	if login.IdentityToken != "" {
		return &auth.CredentialsResponse{Secret: login.IdentityToken}, nil
	}
	return &auth.CredentialsResponse{Username: login.Username, Secret: login.Password}, nil
}
