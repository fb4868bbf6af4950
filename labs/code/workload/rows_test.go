package workload_test

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

const login = `{csv: users.csv, mix: [{body: '{"user": "{user}", "age": {age}}'}]}`

func bound(t *testing.T, rows []byte) (workload.Spec, error) {
	t.Helper()
	return parsed(t, login).Bind(nil, func(string) ([]byte, error) { return rows, nil })
}

func users(n int) []byte {
	rows := []byte("user;age;E-mail\r\n")
	for i := range n {
		rows = fmt.Appendf(rows, "\"user %07d\";%d;%07[1]d@example.org\r\n", i, i%90)
	}
	return rows
}

// allocated returns how many bytes a function allocates. Unlike its time, that does not depend on the machine's load.
func allocated(work func()) float64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	work()
	runtime.ReadMemStats(&after)
	return float64(after.TotalAlloc - before.TotalAlloc)
}

func TestAMillionRowsTakeAtMostFifteenTimesAsLongAsATenth(t *testing.T) {
	if testing.Short() {
		t.Skip("reads millions of rows")
	}
	cost := func(n int) float64 {
		file := users(n)
		return meanSeconds(t, func() {
			spec, err := bound(t, file)
			require.NoError(t, err)
			_, rows, err := spec.Inputs.Table()
			require.NoError(t, err)
			require.Len(t, rows, n)
			require.Equal(t, fmt.Sprintf("user %07d", n-1), rows[n-1][0])
		}, 1_000_000/n)
	}
	// Other processes can only add time, through the caches, so one round that is fast enough shows it.
	ratio := 0.0
	for range 5 {
		if ratio = cost(1_000_000) / cost(100_000); ratio <= 15 {
			break
		}
	}
	t.Logf("ratio %.1f", ratio)
	require.LessOrEqual(t, ratio, 15.0)
}

// meanSeconds returns the mean processor time of a function in seconds, without that of the collector.
func meanSeconds(t *testing.T, work func(), times int) float64 {
	runtime.GC()
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	start := ostest.ProcessorTime(t)
	for range times {
		work()
	}
	return (ostest.ProcessorTime(t) - start).Seconds() / float64(times)
}

// Decoding a file of 100 MiB takes seconds, and allocates several times its size.
func TestRowsPastALimitAreRefusedBeforeTheyAreDecoded(t *testing.T) {
	const row = "José Smith,36\r\n"
	for want, rows := range map[string]string{
		"more than 5000000 lines": "user,age\r\n" + strings.Repeat(row, int(userfile.Rows.Max())),
		"more than 16384 columns": "user,age" + strings.Repeat(",a", 100_000) + "\r\n" + strings.Repeat(row, 4_900_000),
		"longer than 1 MiB":       "user,age\r\n" + row + strings.Repeat(",", 70<<20),
	} {
		file := []byte(rows)
		bytes := allocated(func() {
			_, err := bound(t, file)
			require.ErrorContains(t, err, want)
		})
		require.Less(t, bytes, float64(len(file)), want)
	}
}

func TestAFileWithAsManyLinesAsAllowedIsRead(t *testing.T) {
	_, err := bound(t, []byte("user,age\r\nada,1"+strings.Repeat("\r\n", int(userfile.Rows.Max())-1)))
	require.NoError(t, err)
}

func TestAWideFileIsRead(t *testing.T) {
	others := int(userfile.Columns.Max()) - 2
	spec, err := bound(t, []byte("user,age"+strings.Repeat(",a b", others)+"\nada,1"+strings.Repeat(",", others)))
	require.NoError(t, err)
	require.Contains(t, spec.Names(), "column_16384")
}

func TestAChangedMixIsCheckedAgainstTheRows(t *testing.T) {
	spec, err := bound(t, users(1))
	require.NoError(t, err)
	change := func(body string) workload.Change { return workload.Change{Mix: []workload.Operation{{Body: body}}} }
	require.ErrorContains(t, change(`[{E-mail}]`).Validate(spec), "no JSON value in line 2")
	require.NoError(t, change(`["{E-mail}"]`).Validate(spec))
	require.Equal(t, `["{E_mail}"]`, change(`["{E-mail}"]`).WithMix(spec).Mix[0].Body)
}
