package plan

import (
	"bytes"
	"cmp"
	"encoding/json"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/redact"
)

// Secrets returns a filter for the secrets that the project's containers get.
func (s Spec) Secrets() *redact.Filter {
	secrets, project := &redact.Filter{}, s.Project
	if project == nil {
		return secrets
	}

	secrets.AddPublic(project.Name)
	// All of a .env counts, because a program can read it from a mount. The shell has much that no container gets.
	used, _ := json.Marshal([]any{project.Services, contentsOf(project.Configs)}) // both can be encoded
	for name, value := range project.Environment {
		if value != os.Getenv(name) || isIn(used, value) {
			secrets.AddSetting(name, value)
		}
	}

	for _, service := range project.Services {
		AddSecretsOf(service, secrets)
		addOptions(service.Labels, secrets)
		if service.Logging != nil {
			addOptions(service.Logging.Options, secrets)
		}
	}
	for _, volume := range project.Volumes {
		addOptions(volume.DriverOpts, secrets)
	}
	addMountedVariables(project.Services, secrets)
	for name, config := range project.Configs {
		fromVariable := project.Environment[config.Environment]
		secrets.AddSetting(config.Environment, fromVariable)

		content := cmp.Or(string(s.Contents[ConfigKey(name)]), config.Content, fromVariable)
		secrets.AddConfig(s.fileNameOf(name), content)
		if !strings.ContainsAny(strings.TrimSpace(content), " \n") { // it may be nothing but a value
			secrets.AddConfig(name, content)
		}
	}
	for name, secret := range project.Secrets {
		fromVariable := project.Environment[secret.Environment]
		secrets.AddFile(cmp.Or(string(s.Contents[SecretKey(name)]), secret.Content, fromVariable))
	}
	return secrets
}

// addOptions adds the credentials among labels or the options of a driver. Their looks do not count, because many are
// random names.
func addOptions(options map[string]string, to *redact.Filter) {
	for name, value := range options {
		to.AddCommand(value)
		if redact.IsSecretName(name) {
			to.AddSetting(name, value)
		}
	}
}

// fileNameOf returns the name that says most about the format of a config.
func (s Spec) fileNameOf(config string) string {
	for _, name := range s.Project.ServiceNames() {
		for _, use := range s.Project.Services[name].Configs {
			if use.Source == config && use.Target != "" {
				return use.Target
			}
		}
	}
	return cmp.Or(filepath.ToSlash(s.Project.Configs[config].File), config)
}

func contentsOf(configs types.Configs) (contents []string) {
	for _, config := range configs {
		contents = append(contents, config.Content)
	}
	return contents
}

// isIn reports whether a value is part of a string in a JSON document.
func isIn(document []byte, value string) bool {
	quoted, _ := json.Marshal(value) // a string can always be encoded
	return bytes.Contains(document, quoted[1:len(quoted)-1])
}

// AddSecretsOf tells a filter the secrets in the variables and commands of a service.
func AddSecretsOf(service types.ServiceConfig, to *redact.Filter) {
	image, _, _ := strings.Cut(path.Base(service.Image), ":")
	to.AddPublic(service.Name, image)

	variables := []types.MappingWithEquals{service.Environment}
	if service.Build != nil {
		variables = append(variables, service.Build.Args)
	}
	for _, mapping := range variables {
		for name, value := range mapping {
			if value != nil {
				to.AddSetting(name, *value)
			}
		}
	}

	commands := [][]string{service.Entrypoint, service.Command}
	if service.HealthCheck != nil {
		commands = append(commands, service.HealthCheck.Test)
	}
	for _, hook := range slices.Concat(service.PostStart, service.PreStop) {
		commands = append(commands, hook.Command)
	}
	for _, words := range commands {
		to.AddCommand(quote.Words(words...))
		for _, script := range words {
			to.AddCommand(script)
		}
	}
}
