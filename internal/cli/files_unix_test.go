//go:build unix

package cli

import (
	"context"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCtrlCEndsACommandThatWaitsForAFile(t *testing.T) {
	for _, r := range readers {
		t.Run(r.file+" in "+r.command, func(t *testing.T) {
			inLab(t, r.file)
			require.NoError(t, syscall.Mkfifo(r.file, 0o600))
			if !r.pipe {
				require.Contains(t, failure(t.Context(), t, r.command, nil), "is not a regular file")
				return
			}
			name, err := filepath.Abs(r.file)
			require.NoError(t, err)
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			go func() {
				pipe, err := os.OpenFile(name, os.O_WRONLY, 0) // returns when the command has opened the other end
				cancel()
				if err == nil {
					<-t.Context().Done()
					_ = pipe.Close()
				}
			}()
			require.Equal(t, "error: interrupted\n", failure(ctx, t, r.command, nil))
		})
	}
}
