package helper

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
)

// This file stores the environment variables with which a project was started, so that a command in another shell reads
// the project's files in the same way.
//
// The values may be secrets. They are therefore in no label and in no container's environment, but in files of one
// helper, which only root can read. They are part of that container, so they go with it, whichever tool removes it.

const (
	// StartVariablesLabel is set on the helper that has the file. It lists the names of the variables.
	StartVariablesLabel = "ddsctl.variables"
	// StartVariablesFile contains the variables as a JSON object.
	StartVariablesFile = "/etc/ddsctl/variables.json"
	// OverriddenVariablesFile contains Variables.Overridden in the same form. The file may be missing.
	OverriddenVariablesFile = "/etc/ddsctl/overridden.json"

	extension = "x-ddsctl-variables"
)

// StartVariables are what is stored.
type StartVariables struct {
	Values map[string]string
	// Overridden contains the values that the project's env files had for some of them. They reveal a later edit.
	Overridden map[string]string
}

// WithStartVariables returns a copy of a project that carries the variables for Store.
func WithStartVariables(original *types.Project, variables StartVariables) *types.Project {
	project := *original
	project.Extensions = types.Extensions{}
	maps.Copy(project.Extensions, original.Extensions)
	project.Extensions[extension] = variables

	return &project
}

// storeStartVariables gives a service of the project the files and the label, if the project carries variables. It
// changes the project's map of services.
func storeStartVariables(project *types.Project, name string) {
	variables, _ := project.Extensions[extension].(StartVariables)
	if len(variables.Values) == 0 {
		return
	}

	service := project.Services[name]
	service.ReadOnly = false // otherwise the files would need a volume, which can outlive the container
	names := strings.Join(slices.Sorted(maps.Keys(variables.Values)), ",")
	service.Labels = maps.Clone(service.Labels).Add(StartVariablesLabel, names)

	secrets := types.Secrets{}
	maps.Copy(secrets, project.Secrets)
	add := func(key, file string, values map[string]string) {
		content, _ := json.Marshal(values) // a map of strings can always be encoded
		secrets[key] = types.SecretConfig{Content: string(content)}
		service.Secrets = append(slices.Clone(service.Secrets),
			types.ServiceSecretConfig{Source: key, Target: file, Mode: new(types.FileMode(0o400))})
	}
	add("ddsctl-variables", StartVariablesFile, variables.Values)
	add("ddsctl-overridden", OverriddenVariablesFile, variables.Overridden)

	project.Secrets, project.Services[name] = secrets, service
}
