package live_test

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

// talkative returns a lab whose files are gone. Its node prints its password in its log, and for each command.
func talkative(t *testing.T) *live.Lab {
	t.Helper()
	const password = "plum-Tiger-4471"
	e := fake.New(fake.Options{Program: func(ctx context.Context, p fake.Process) int {
		fmt.Fprintln(p.Stdout, "login with", password, "on port 8000")
		if !p.Exec {
			<-ctx.Done()
		}
		return 0
	}})
	t.Cleanup(func() { require.NoError(t, e.Close()) })

	labels := map[string]string{
		engine.LabelProject: "shop", engine.LabelService: "web", engine.LabelNumber: "1", engine.LabelLab: "shop",
		engine.LabelSource: t.TempDir(),
	}
	var web types.ServiceConfig
	web.Environment = types.NewMappingWithEquals([]string{"DB_PASSWORD=" + password, "PORT=8000"})
	id, err := e.CreateContainer(t.Context(), engine.ContainerSpec{
		Name: "shop-web-1", Project: "shop", Number: 1, NetworkMode: "none", Labels: labels,
		Service: web,
	})
	require.NoError(t, err)
	require.NoError(t, e.StartContainer(t.Context(), id))
	return open(t, e, "shop", live.Options{})
}

const filteredLine = "login with xxxxx on port 8000"

func TestLogsAndCommandsHaveNoSecretThatAContainerHasGot(t *testing.T) {
	lab := talkative(t)

	var log, printed strings.Builder
	require.Eventually(t, func() bool {
		return lab.PrivateLogs(t.Context(), "web", engine.LogSpec{Tail: -1}, &log, io.Discard) == nil && log.Len() > 0
	}, time.Minute, time.Millisecond)
	require.Equal(t, filteredLine+"\n", log.String())
	require.ErrorContains(t, lab.Logs(t.Context(), "web", engine.LogSpec{Tail: -1}, &printed, &printed), "--show-logs")

	_, err := lab.Run(t.Context(), "web", []string{"login"}, "", &printed)
	require.NoError(t, err)
	require.Equal(t, filteredLine+"\n", printed.String())
}

func TestAVerdictOnACommandDoesNotDependOnWhatIsHidden(t *testing.T) {
	verdicts := map[string]expect.Verdict{"plum-Tiger-4471": expect.Holds, "8000": expect.Holds, "xxxxx": expect.Fails}

	for _, shown := range []string{filteredLine, redact.Withheld} {
		lab := talkative(t)
		if shown == filteredLine {
			lab.Secrets(t.Context()).AllowQuotes()
		}

		for match, want := range verdicts {
			command := format.Command{Node: "web", Run: []string{"login"}, Match: match}
			out := check.Run(t.Context(), lab, command)
			result := check.Judge(command, out)

			require.Equal(t, want, result.Verdict, match)
			require.Equal(t, shown, out.Text)
			require.Equal(t, shown, result.Measured)
			require.NotContains(t, result.Expected+result.Why, "Tiger", match)
		}
	}
}

func TestAWithheldOutputStillGivesItsNumber(t *testing.T) {
	lab := talkative(t)
	judge := func(match string) check.Result {
		command := format.Command{Node: "web", Run: []string{"login"}, Match: match, Number: &format.Range{}}
		return check.Judge(command, check.Run(t.Context(), lab, command))
	}

	require.Equal(t, "8000", judge(`port (\d+)`).Measured)
	require.Equal(t, "the output is not a number: "+redact.Withheld, judge(`(\w+) with`).Why)
	require.Equal(t, "the output lacks the number: "+redact.Withheld, judge(`count (\d+)`).Why)
}
