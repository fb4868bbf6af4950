package labs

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
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// ShowLogsVariable is the environment variable that stands in for --show-logs.
const ShowLogsVariable = "DDSCTL_SHOW_LOGS"

// ShowLogsFromEnv reports whether ShowLogsVariable is 1.
func ShowLogsFromEnv() bool { return os.Getenv(ShowLogsVariable) == "1" }

// isTeaching reports whether the lab is known to have been made for learners. A user's own project can be disposable
// too, and still have real credentials.
func (l *Lab) isTeaching() bool {
	if !l.Disposable() {
		return false
	}
	return l.Source == SourceCatalogue || l.ClassVersion() != "" || l.Format.CopyOf != "" || l.Format.HasExercises()
}

// Secrets returns a new filter for the secrets that the Compose files and the workloads declare. This is also the only
// place that decides whether reports and errors may quote what the lab's programs print. l may be nil.
func (l *Lab) Secrets() *redact.Filter {
	secrets := &redact.Filter{}
	if l == nil || l.Project == nil {
		return secrets
	}
	if l.ShowLogs || l.isTeaching() {
		secrets.AllowQuotes()
	}

	l.addComposeSecrets(secrets)
	if l.Format == nil {
		return secrets
	}

	for _, service := range l.Format.Services {
		if service.Stats != nil {
			secrets.AddSecret(service.Stats.Password)
		}
	}
	for _, declared := range l.Format.Workloads {
		if bound, err := declared.Bind(l.Project.Environment, l.ConfinedFile); err == nil { // otherwise it cannot start
			declared = bound
		}
		declared.AddSecrets(secrets)
	}
	return secrets
}

// addComposeSecrets adds the secrets that the Compose files give to the containers.
func (l *Lab) addComposeSecrets(secrets *redact.Filter) {
	project := l.Project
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
	for name, config := range project.Configs {
		fromVariable := project.Environment[config.Environment]
		secrets.AddSetting(config.Environment, fromVariable)

		content := cmp.Or(string(l.Contents[plan.ConfigKey(name)]), config.Content, fromVariable)
		secrets.AddConfig(fileNameOf(project, name), content)
		if !strings.ContainsAny(strings.TrimSpace(content), " \n") { // it may be nothing but a value
			secrets.AddConfig(name, content)
		}
	}
	for name, secret := range project.Secrets {
		fromVariable := project.Environment[secret.Environment]
		secrets.AddFile(cmp.Or(string(l.Contents[plan.SecretKey(name)]), secret.Content, fromVariable))
	}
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
func fileNameOf(project *types.Project, config string) string {
	for _, name := range project.ServiceNames() {
		for _, use := range project.Services[name].Configs {
			if use.Source == config && use.Target != "" {
				return use.Target
			}
		}
	}
	return cmp.Or(filepath.ToSlash(project.Configs[config].File), config)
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
