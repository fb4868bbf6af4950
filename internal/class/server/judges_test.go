package server

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// exportWith opens the class in a folder with a judge, and returns its marks and the number of pieces that were judged.
func exportWith(t *testing.T, dir string, judge func(count int32) class.Verdict) (board.Export, int) {
	kept, err := store.Embedded(t.Context(), dir)
	require.NoError(t, err)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	var count atomic.Int32
	s := New(kept, Options{Local: true, Judge: func(string, string, []byte, string) class.Judgement {
		return class.Judgement{Verdict: judge(count.Add(1)), Points: 3, Criteria: "rules"}
	}})
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() { ended <- s.Run(ctx, listener) }()
	c, err := client.New(client.Link{Server: "http://" + listener.Addr().String()}, "")
	require.NoError(t, err)
	marks, err := c.Export(ctx)
	c.Close()
	stop()
	require.NoError(t, errors.Join(err, <-ended, kept.Close()))
	return marks, int(count.Load())
}

func TestEvidenceIsJudgedOnceEvenIfTheMigrationIsKilled(t *testing.T) {
	const students, variable = judgedTogether + 10, "DDSCTL_TEST_MIGRATION"
	if dir := os.Getenv(variable); dir != "" {
		exportWith(t, dir, func(count int32) class.Verdict {
			if self, _ := os.FindProcess(os.Getpid()); count == judgedTogether+5 {
				_ = self.Kill()
				select {}
			}
			return class.Confirmed
		})
		return
	}
	dir := t.TempDir()
	kept, err := store.Embedded(t.Context(), dir)
	require.NoError(t, err)
	for i := range students { // stored without judgements
		id := fmt.Sprintf("%016x", i)
		require.NoError(t, kept.Join(t.Context(), class.Student{ID: id, Name: id, Secret: secret.Hash("x")}))
		_, _, err := kept.Submit(t.Context(), id, claim(t, 3, id, true), time.Now())
		require.NoError(t, err)
	}
	require.NoError(t, kept.Close())
	killed := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	killed.Env = append(os.Environ(), variable+"="+dir, "GOMAXPROCS=1")
	require.Error(t, killed.Run())

	migrated, count := exportWith(t, dir, func(int32) class.Verdict { return class.Confirmed })
	require.Equal(t, students-judgedTogether, count)
	require.Len(t, migrated.Marks, students)
	for _, m := range migrated.Marks {
		require.Equal(t, []any{class.Confirmed, 3.0, true}, []any{m.Judged, m.Points, m.Counts})
	}
	updated, count := exportWith(t, dir, func(int32) class.Verdict { return class.Contradicted })
	require.Zero(t, count)
	require.Equal(t, migrated.Marks, updated.Marks, "a stricter ddsctl changes nothing")
}
