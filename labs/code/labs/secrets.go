package labs

import (
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// Secrets returns a new filter for the secrets that the lab's files give to its containers and workloads. l may be nil.
func (l *Lab) Secrets() *redact.Filter {
	if l == nil {
		return &redact.Filter{}
	}

	secrets := plan.Spec{Project: l.Project, Contents: l.Contents}.Secrets()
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
