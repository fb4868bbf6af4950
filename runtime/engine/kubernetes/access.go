package kubernetes

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
)

// This file reads from the user's kubeconfig how to reach a cluster and how to authenticate to it.

// silence discards client-go's log, which would be printed over the dashboard. Failures are also returned as errors.
var silence = sync.OnceFunc(func() { klog.SetLogger(klog.Logger{}) })

// loadKubeconfig returns the settings and the name of a context, or of the current context if context is "". Without a
// kubeconfig, a process in a Pod gets its own cluster, whose name is "". Load runs no credential plugin yet.
func loadKubeconfig(context string) (config *rest.Config, name string, err error) {
	rules := loadingRules()
	loader := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, &clientcmd.ConfigOverrides{CurrentContext: context})
	raw, err := loader.RawConfig()
	if err != nil {
		return nil, "", err
	}
	name = cmp.Or(context, raw.CurrentContext)
	config, err = loader.ClientConfig()
	switch {
	case clientcmd.IsEmptyConfig(err) && name == "": // client-go's own message recommends a variable that it ignores
		return nil, "", fmt.Errorf("no current context in %s", strings.Join(rules.Precedence, string(os.PathListSeparator)))
	case clientcmd.IsEmptyConfig(err):
		return nil, "", fmt.Errorf("the cluster of context %q has no server", name)
	case err != nil:
		return nil, "", err
	}
	config.UserAgent = "ddsctl"
	config.WarningHandler = rest.NoWarnings{}
	config.QPS = -1 // the default of 5 requests per second is too low for a lab; a busy server asks for retries instead
	return config, name, nil
}

func loadingRules() *clientcmd.ClientConfigLoadingRules {
	silence()
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.MigrationRules = nil // they would write to the user's home folder
	return rules
}

// The providers that the extension cluster_info of a kubeconfig's cluster can name.
const (
	minikubeProvider = "minikube.sigs.k8s.io"
	ddsctlProvider   = "ddsctl" // .ci/kubernetes/cluster
)

// Minikube returns the minikube profile of a context, or "" if it has none. minikube names the cluster after the
// profile, and marks it with an extension. The context may have been renamed.
func Minikube(context string) string {
	if cluster, provider := providerOf(context); provider == minikubeProvider {
		return cluster
	}
	return ""
}

// IsGuest reports whether the cluster of a context was created by a tool that runs it on this computer, but gives it a
// private address of its own.
func IsGuest(context string) bool {
	_, provider := providerOf(context)
	return provider == minikubeProvider || provider == ddsctlProvider
}

// providerOf returns the name of a context's cluster, and the tool that created it if the kubeconfig records that.
func providerOf(context string) (cluster, provider string) {
	raw, err := loadingRules().Load()
	if err != nil || raw.Contexts[context] == nil {
		return "", ""
	}
	cluster = raw.Contexts[context].Cluster
	if raw.Clusters[cluster] == nil {
		return "", ""
	}

	var info struct {
		Provider string `json:"provider"`
	}
	extension, ok := raw.Clusters[cluster].Extensions["cluster_info"].(*runtime.Unknown)
	if !ok || json.Unmarshal(extension.Raw, &info) != nil {
		return cluster, ""
	}
	return cluster, info.Provider
}
