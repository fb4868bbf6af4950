package check_test

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

const (
	kafkaLibrary = "../../../images/python-kafka/files"
	kafkaLab     = "../../../labs/ch11-event-batch/kafka-pubsub"
	stagesLab    = "../../../labs/ch11-event-batch/event-patterns"
)

func kafkaTestFile(t *testing.T, name string) string {
	text, err := os.ReadFile("testdata/kafka/" + name)
	require.NoError(t, err)
	return string(text)
}

// withStandIn runs a script in which the stand-in of kafka-pubsub is confluent_kafka.
func withStandIn(t *testing.T, script string) string {
	ostest.NeedsUnix(t, "the harness")
	return ostest.Python(t, "import simulated; simulated.install()\n"+script,
		kafkaLab, stagesLab, kafkaLibrary, pythonLibrary)
}

// TestTheRealKafkaClientKeepsTheContract compares the library with the same file.
func TestTheKafkaStandInKeepsTheContract(t *testing.T) {
	require.Equal(t, kafkaTestFile(t, "contract.txt"), withStandIn(t, kafkaTestFile(t, "contract.py")))
}

func TestWhatTheKafkaStandInLacksIsLeftToTheLab(t *testing.T) {
	const script = `
import subprocess, sys
child = """
import harness, simulated
simulated.install()
harness.watch("none.py")
from confluent_kafka import *
new = lambda settings: Consumer({"group.id": "billing"} | settings)
try: %s
except BaseException: pass
"""
result = subprocess.run([sys.executable, "-B", "-c", child], capture_output=True, text=True)
print(result.returncode, result.stdout + result.stderr, end="")
`
	for code, what := range map[string]string{
		`new({}).seek`:                           "Consumer.seek",
		`new({"fetch.max.bytes": 1})`:            "the setting fetch.max.bytes",
		`new({"auto.offset.reset": "latest"})`:   "the setting auto.offset.reset = latest",
		`new({}).commit(**{"async": False})`:     "the argument async of commit",
		`new({}).subscribe(["^ord"])`:            "a subscription to ['^ord']",
		`new({}), new({})`:                       "two consumers in one program",
		`Producer({"transactional.id": "a"})`:    "the setting transactional.id",
		`Producer({}).produce("a", partition=1)`: "the argument partition of produce",
		`KafkaError.NOT_COORDINATOR`:             "KafkaError.NOT_COORDINATOR",
		`import confluent_kafka.admin`:           "confluent_kafka.admin",
		`from confluent_kafka import version`:    "confluent_kafka.version",
	} {
		require.Equal(t, "77 cannot simulate: "+what+"\n", withStandIn(t, fmt.Sprintf(script, code)), code)
	}
}

func TestBillingHandlesPoisonOrdersAndHangsAtTheWorstMoment(t *testing.T) {
	require.Equal(t, "ok\n", withStandIn(t, kafkaTestFile(t, "billing.py")))
}

func TestAStageForwardsEachBatchInOneTransaction(t *testing.T) {
	require.Equal(t, "ok\n", withStandIn(t, kafkaTestFile(t, "stages.py")))
}
