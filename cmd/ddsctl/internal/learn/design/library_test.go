package design

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/base/system/ostest"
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
	const root = "../../../../../"
	out := ostest.Python(t, judgeVisits, root+"images/python/files", root+"labs/briefs/library")
	require.Equal(t, []string{
		"holds",
		"busy", // too few requests were sent
		"10 % of pages fail (down)",
		"busy",
		"30 % of pages fail (down)", // the failures outlast the stall
		"100 % of pages fail (down)",
	}, strings.Split(strings.ReplaceAll(out, "\r", ""), "\n"))
}
