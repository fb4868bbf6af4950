package manifest_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	networkingv1 "k8s.io/api/networking/v1"
	"sigs.k8s.io/yaml"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/export/manifest"
)

func TestPoliciesAllowJobsAndAddressesThatNoLinkLists(t *testing.T) {
	lab, err := labs.Open(t.Context(), "signup-flow", labs.Options{})
	require.NoError(t, err)
	text, err := manifest.Of(lab)
	require.NoError(t, err)
	allPorts := map[string][]string{}
	for _, document := range documents(text) {
		if !strings.Contains(document, "\nkind: NetworkPolicy\n") {
			continue
		}
		var policy networkingv1.NetworkPolicy
		require.NoError(t, yaml.Unmarshal([]byte(document), &policy))
		for _, rule := range policy.Spec.Ingress {
			if len(rule.Ports) == 0 {
				allPorts[policy.Name] = append(allPorts[policy.Name], rule.From[0].PodSelector.MatchLabels["app.kubernetes.io/name"])
			}
		}
	}
	require.Equal(t, []string{"kafka-2", "kafka-3", "topics"}, allPorts["kafka-1"])
	require.NotContains(t, allPorts["mail"], "mailer", "its link lists the port")
}
