package design

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Each case has 100 visits in 10 s. Those from 4 s on fail, for the given seconds.
const judgeVisits = `
from users import Busy, Users
from visits import Visit

def verdict(failing, stall=None, rate=10):
    users = Users()
    users.rate, users.stalls.periods = rate, [stall] if stall else []
    begin = 0 if failing == 10 else 40
    visits = [Visit("pages", i / 10, 0.01, "down" if begin <= i < begin + 10 * failing else "") for i in range(100)]
    try:
        return users.judge(visits, 10, 1, 0.01) or "holds"
    except Busy:
        return "busy"

print(verdict(0), verdict(0, rate=12), verdict(1), verdict(1, (3.9, 5)), verdict(3, (3.9, 5)), verdict(10, (0, 10)),
      sep="\n", end="")`

func TestOnlyAStallAtTheTimeOfTheFailuresPutsThemInDoubt(t *testing.T) {
	if exec.CommandContext(t.Context(), "python3", "-c", "import tomllib").Run() != nil {
		t.Skip("needs Python 3.11 or later")
	}
	const root = "../../../../../"
	command := exec.CommandContext(t.Context(), "python3", "-B", "-c", judgeVisits)
	command.Env = append(os.Environ(),
		"PYTHONPATH="+root+"images/python/files"+string(filepath.ListSeparator)+root+"labs/briefs/library")
	out, err := command.CombinedOutput()
	require.NoError(t, err, string(out))
	require.Equal(t, []string{
		"holds",
		"busy", // too few requests were sent
		"10 % of pages fail (down)",
		"busy",
		"30 % of pages fail (down)", // the failures outlast the stall
		"100 % of pages fail (down)",
	}, strings.Split(strings.ReplaceAll(string(out), "\r", ""), "\n"))
}
