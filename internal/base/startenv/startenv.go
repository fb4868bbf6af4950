// Package startenv stores the environment variables with which a project was started, so that a command in another
// shell reads the project's files in the same way.
//
// The values may be secrets. They are therefore in no label and in no container's environment, but in a file of one
// helper, which only root can read and which is removed with that helper.
package startenv

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
)

const (
	// Label is set on the helper that has the file. It lists the names of the variables.
	Label = "ddsctl.variables"
	// File contains the variables as a JSON object.
	File = "/etc/ddsctl/variables.json"

	extension = "x-ddsctl-variables"
	secretKey = "ddsctl-variables"
)

// With returns a copy of a project that carries the variables for Store.
func With(original *types.Project, variables map[string]string) *types.Project {
	project := *original
	project.Extensions = types.Extensions{}
	maps.Copy(project.Extensions, original.Extensions)
	project.Extensions[extension] = variables

	return &project
}

// Store gives a service of the project the file and the label, if the project carries variables. It changes the
// project's map of services.
func Store(project *types.Project, name string) {
	variables, _ := project.Extensions[extension].(map[string]string)
	if len(variables) == 0 {
		return
	}

	content, _ := json.Marshal(variables) // a map of strings can always be encoded
	secrets := types.Secrets{secretKey: {Content: string(content)}}
	maps.Copy(secrets, project.Secrets)
	project.Secrets = secrets

	service := project.Services[name]
	service.Secrets = append(slices.Clone(service.Secrets),
		types.ServiceSecretConfig{Source: secretKey, Target: File, Mode: new(types.FileMode(0o400))})
	service.Labels = maps.Clone(service.Labels).Add(Label, strings.Join(slices.Sorted(maps.Keys(variables)), ","))
	project.Services[name] = service
}
