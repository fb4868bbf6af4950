package kubeconfig

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"

	"golang.org/x/term"
	"sigs.k8s.io/yaml"

	"github.com/ddsctl/ddsctl/runtime/hint"
)

// plugin is a program that prints credentials, such as `aws eks get-token`. The protocol is described at
// https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins.
type plugin struct {
	APIVersion string   `json:"apiVersion"`
	Command    string   `json:"command"`
	Args       []string `json:"args"`
	Env        []struct {
		Name  string `json:"name"`
		Value string `json:"value"`
	} `json:"env"`
	InstallHint        string `json:"installHint"`
	ProvideClusterInfo bool   `json:"provideClusterInfo"`
	InteractiveMode    string `json:"interactiveMode"`
}

// run has no timeout, because the plugin may wait for the user to log in.
func (p *plugin) run(s server) (*credentials, error) {
	command, err := p.command(s)
	if err != nil {
		return nil, err
	}
	output, err := command.Output()
	if errors.Is(err, exec.ErrNotFound) {
		return nil, hint.Wrap(fmt.Errorf("the kubeconfig's credential plugin %s is not installed", p.Command),
			"%s", cmp.Or(strings.TrimSpace(strings.ReplaceAll(p.InstallHint, "\x1b", "")), "install it, or add its folder to PATH"))
	}
	if err != nil {
		return nil, fmt.Errorf("credential plugin %s: %w", p.Command, err)
	}
	var result struct {
		APIVersion string      `json:"apiVersion"`
		Status     credentials `json:"status"`
	}
	if json.Valid(output) {
		err = json.Unmarshal(output, &result)
	} else {
		err = yaml.Unmarshal(output, &result)
	}
	if err != nil || result.Status.Token == "" && result.Status.Certificate == "" {
		return nil, fmt.Errorf("credential plugin %s did not print an ExecCredential with a token or a certificate", p.Command)
	}
	if result.APIVersion != "" && result.APIVersion != p.APIVersion {
		return nil, fmt.Errorf("credential plugin %s uses %s, but the kubeconfig specifies %q", p.Command, result.APIVersion, p.APIVersion)
	}
	return &result.Status, nil
}

func (p *plugin) command(s server) (*exec.Cmd, error) {
	interactive := p.InteractiveMode != "Never" && term.IsTerminal(int(os.Stdin.Fd()))
	if p.InteractiveMode == "Always" && !interactive {
		return nil, fmt.Errorf("credential plugin %s needs a terminal as standard input", p.Command)
	}
	spec := map[string]any{"interactive": interactive}
	if p.ProvideClusterInfo {
		settings, _ := find(s.Extensions, "client.authentication.k8s.io/exec")
		spec["cluster"] = struct {
			endpoint
			Config json.RawMessage `json:"config"`
		}{s.endpoint, settings.Extension}
	}
	input, err := json.Marshal(map[string]any{"apiVersion": p.APIVersion, "kind": "ExecCredential", "spec": spec})
	if err != nil {
		return nil, err
	}
	command := exec.Command(p.Command, p.Args...)
	command.Env = os.Environ()
	for _, variable := range p.Env {
		command.Env = append(command.Env, variable.Name+"="+variable.Value)
	}
	command.Env = append(command.Env, "KUBERNETES_EXEC_INFO="+string(input))
	command.Stderr = os.Stderr
	if interactive {
		command.Stdin = os.Stdin
	}
	return command, nil
}
