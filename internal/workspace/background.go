package workspace

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// background returns a command of ddsctl for the same engine. It has a session of its own, so that it survives if the
// terminal closes or this process is killed.
func (ws *Workspace) background(args ...string) (*exec.Cmd, error) {
	path, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("find the ddsctl executable: %w", err)
	}
	configs := filepath.SplitList(os.Getenv("KUBECONFIG"))
	for i := range configs {
		if full, err := filepath.Abs(configs[i]); err == nil && configs[i] != "" { // the command runs in another folder
			configs[i] = full
		}
	}
	cmd := exec.Command(path, args...)
	cmd.Env = append(ws.Environ(), "KUBECONFIG="+strings.Join(configs, string(os.PathListSeparator)))
	cmd.Dir = string(os.PathSeparator)
	cmd.SysProcAttr = ownSession()
	return cmd, nil
}
