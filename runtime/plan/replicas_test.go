package plan

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestReplicasThatWouldCollideGetNoPlan(t *testing.T) {
	const networks = "\nnetworks: {lab: {ipam: {config: [{subnet: 10.9.0.0/24}]}}}"
	for keys, refusal := range map[string]string{
		`scale: 2, ports: ["127.0.0.1:20530:8080"]`:            "each needs its own host port",
		`scale: 3, ports: ["8000-8001:80"]`:                    "each needs its own host port",
		`scale: 2, networks: {lab: {ipv4_address: 10.9.0.10}}`: "it has a fixed address",
		`scale: 1, ports: ["127.0.0.1:20530:8080"]`:            "",
		`scale: 2, ports: ["8000-8001:80"]`:                    "",
		`scale: 2, ports: ["8080", "0:81"]`:                    "",
		`scale: 2, networks: [lab]`:                            "",
	} {
		project := "services: {limiter: {image: varnish, " + keys + "}}" + networks
		_, err := Make(want(t, project), engine.State{}, Options{})
		if refusal == "" {
			require.NoError(t, err, keys)
		} else {
			require.ErrorContains(t, err, refusal, keys)
		}
	}
}

func TestPodsShareTheirHostPort(t *testing.T) {
	desired := want(t, `services: {limiter: {image: varnish, scale: 2, ports: ["20530:8080"]}}`, asPods)
	_, err := Make(desired, engine.State{}, Options{})
	require.NoError(t, err)
}
