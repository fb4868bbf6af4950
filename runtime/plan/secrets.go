package plan

import (
	"bytes"
	"cmp"
	"encoding/json"
	"os"
	"path"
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
	}
	for _, config := range project.Configs {
		secrets.AddSetting(config.Environment, project.Environment[config.Environment])
	}
	for name, secret := range project.Secrets {
		fromVariable := project.Environment[secret.Environment]
		secrets.AddFile(cmp.Or(string(s.Contents[SecretKey(name)]), secret.Content, fromVariable))
	}
	return secrets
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
	for _, words := range commands {
		to.AddCommand(quote.Words(words...))
		for _, script := range words {
			to.AddCommand(script)
		}
	}
}
