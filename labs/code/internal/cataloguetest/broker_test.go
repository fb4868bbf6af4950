package cataloguetest

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

const serviceBroker = "ch03-ambassadors/service-broker"

func TestTheBrokerFollowsItsCatalogueAndFailsOverButNotBack(t *testing.T) {
	printed := ostest.Python(t, "import broker_trial", "code/testdata/programs", serviceBroker, pythonLibrary)

	require.Equal(t, `at the start: first, 0 switches
echo: ping
first is frozen: second, 1 switches
the old connection has ended: True
the gap covers three timeouts: True
first has recovered: second, 1 switches
the list is rewritten: first, 2 switches
the catalogue fails: first, 2 switches
the list is nonsense: nobody, 2 switches
health: 503
broker_server{address="a\"b",host="a\"b",state="dead"} 1
broker_server{address="x:99999",host="x",state="dead"} 1
`, regexp.MustCompile(`(?m)^switches from .*\n|\r`).ReplaceAllString(printed, ""))
}

func TestTheBrokerReadsTimesAndRefusesWrongFlags(t *testing.T) {
	const script = `
import runpy, sys
for flags in "--check-every 1s500ms", "--check-every=.25s", "--check-every 5", "--fall 0", "--check-time 1s":
    sys.argv[1:] = flags.split()
    try:
        print("every", runpy.run_module("settings")["CHECK_EVERY"], flush=True)
    except SystemExit:
        pass
`

	require.Regexp(t, `(?s)every 1\.5\s+every 0\.25\s.*such as 500ms.*at least 1.*unrecognized arguments`,
		ostest.Python(t, script, serviceBroker))
}
