package check_test

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// The brokers are those that librdkafka can run inside a client, so the container needs no network.
func TestTheRealKafkaClientKeepsTheContract(t *testing.T) {
	const image = "ddsctl/python-kafka"
	if ostest.SkipsEngine() {
		t.Skip("needs a container engine")
	}
	client, err := docker.New(t.Context(), docker.Options{})
	require.NoError(t, err)
	t.Cleanup(func() { _ = client.Close() })
	_, err = supply.New(client, supply.Options{Address: client.Address()}).Ensure(t.Context(),
		[]supply.Request{{Ref: image}}, nil)
	require.NoError(t, err)

	limits, err := os.ReadFile(kafkaLab + "/limits.py")
	require.NoError(t, err)
	run := exec.CommandContext(t.Context(), "docker", "--host", client.Address(), "run", "--rm", "--interactive",
		"--network", "none", "--env", "LIMITS="+string(limits), image, "-")
	run.Stdin = strings.NewReader(`import os, sys, types
sys.modules["limits"] = types.ModuleType("limits")
exec(os.environ["LIMITS"], vars(sys.modules["limits"]))
` + kafkaTestFile(t, "contract.py"))
	var stderr strings.Builder
	run.Stderr = &stderr

	observed, err := run.Output()
	require.NoError(t, err, stderr.String())
	require.Equal(t, kafkaTestFile(t, "contract.txt"), string(observed))
}
