package kube_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/resource"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/property"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

func TestAmountsAreInTheLargestUnitTheyAreWholeIn(t *testing.T) {
	for bytes, want := range map[int64]kube.Quantity{0: "0", 1: "1", 1000: "1000", 1024: "1Ki", 96 << 20: "96Mi", 3 << 30: "3Gi", 1<<20 + 1: "1048577"} {
		require.Equal(t, want, kube.Bytes(bytes))
	}
	for cores, want := range map[float64]kube.Quantity{0.25: "250m", 1: "1", 1.5: "1500m", 0.0005: "1m"} {
		require.Equal(t, want, kube.Processors(cores))
	}
}

// Kubernetes reads the written value the same way.
func TestKubernetesReadsWhatWasMeant(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		n := rapid.Int64Range(0, 1<<45).Draw(t, "bytes")
		read, err := resource.ParseQuantity(string(kube.Bytes(n)))
		require.NoError(t, err)
		require.Equal(t, n, read.Value())
		millis := rapid.Int64Range(0, 1_000_000).Draw(t, "millis")
		read, err = resource.ParseQuantity(string(kube.Processors(float64(millis) / 1000)))
		require.NoError(t, err)
		require.Equal(t, millis, read.MilliValue())
	})
}

func TestQuantitiesAreParsedAsKubernetesDoes(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		text := rapid.StringMatching(`[0-9]{1,3}(\.[0-9]{1,3})?([numkMGTP]|[KMGTP]i|[eE]-?[0-9])?|[0-7]Ei?`).Draw(t, "quantity")
		want := resource.MustParse(text)
		require.Equal(t, want.Value(), kube.Quantity(text).Value())
		if want.Value() < 1e9 {
			require.Equal(t, want.ScaledValue(resource.Nano), kube.Quantity(text).Nano())
		}
	})
	for _, invalid := range []kube.Quantity{"", "Mi", "1MB", "1K", "-1"} {
		require.Zero(t, invalid.Value(), invalid)
	}
}
