// Package job does the work for an item: with a program, or with a chain of other containers that each do a part.
//
//	result, err := job.Program{Command: []string{"sh", "/etc/lab/thumbnail.sh"}}.Do(ctx, job.Job{Item: "film-1", Data: "..."})
//	result, err := job.NewChain("http://detect:8080", "http://tag:8080").Do(ctx, j)
package job

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Job is an attempt to process an item.
type Job struct {
	Item    string `json:"item"`
	Data    string `json:"data"`
	Attempt int    `json:"attempt"`
	// Results are the results of the previous stages, by name.
	Results map[string]string `json:"results,omitempty"`
}

// Failure is the error of work that failed.
type Failure struct {
	Reason string
	// Final means that a retry would fail too.
	Final bool
}

// Error implements error.
func (f Failure) Error() string { return f.Reason }

// Final reports whether a retry would fail too.
func Final(err error) bool {
	var f Failure
	return errors.As(err, &f) && f.Final
}

// FinalExit is the exit code with which a program reports that a retry with this item would fail too: EX_DATAERR from
// sysexits.h.
const FinalExit = 65

// Program does each job by running a command. Its environment contains WORK_ITEM, WORK_ATTEMPT, WORK_ITEM_FILE (a file
// with the item's data), and WORK_RESULTS (a folder with a file for each previous stage). Exit code 0 means success,
// and standard output is the result.
type Program struct {
	Command []string
	// Environment is the rest of the environment, as NAME=VALUE.
	Environment []string
	// Folder is the parent of the temporary folders, one for each job; "" means the system's default.
	Folder string
	// Timeout limits the duration of a job; 0 means no limit.
	Timeout time.Duration
	// Most is the maximum size of the result in bytes; 0 means the limit of the queue.
	Most int
}

// maxReason is how many bytes of a failed program's output are kept, from the end.
const maxReason = 600

// Do runs the program. When the program ends, or ctx ends, its child processes are killed too.
func (p Program) Do(ctx context.Context, j Job) (string, error) {
	folder, err := p.lay(j)
	if err != nil {
		return "", fmt.Errorf("job %s: %w", j.Item, err)
	}
	defer func() { _ = os.RemoveAll(folder) }()
	if p.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, p.Timeout)
		defer cancel()
	}
	var out, complaints bytes.Buffer
	cmd := exec.CommandContext(ctx, p.Command[0], p.Command[1:]...)
	cmd.Dir = folder
	cmd.Env = append(cmd.Env, p.Environment...)
	cmd.Env = append(cmd.Env, "WORK_ITEM="+j.Item, "WORK_ATTEMPT="+strconv.Itoa(j.Attempt), "WORK_ITEM_FILE="+filepath.Join(folder, "item"), "WORK_RESULTS="+filepath.Join(folder, "results"))
	cmd.Stdout, cmd.Stderr = &out, &complaints
	cmd.WaitDelay = time.Second // for child processes that still have its output open
	stoppable.Group(cmd)
	cmd.Cancel = func() error { return stoppable.Signal(cmd, syscall.SIGKILL) }
	err = cmd.Run()
	most := cmp.Or(p.Most, api.MaxDataSize)
	var exit *exec.ExitError
	switch {
	case ctx.Err() != nil:
		return "", fmt.Errorf("job %s was stopped: %w", j.Item, context.Cause(ctx))
	case errors.As(err, &exit):
		said := strings.TrimSpace(complaints.String())
		return "", Failure{Reason: strings.TrimSpace(exit.Error() + ": " + said[max(0, len(said)-maxReason):]), Final: exit.ExitCode() == FinalExit}
	case err != nil:
		return "", Failure{Reason: err.Error()}
	case out.Len() > most:
		return "", Failure{Reason: fmt.Sprintf("the result has %d bytes, but the limit is %d", out.Len(), most), Final: true}
	}
	return strings.TrimSpace(out.String()), nil
}

// lay creates the job's folder and files.
func (p Program) lay(j Job) (folder string, err error) {
	if folder, err = os.MkdirTemp(p.Folder, "job-*"); err != nil {
		return "", err
	}
	err = errors.Join(os.WriteFile(filepath.Join(folder, "item"), []byte(j.Data), 0o600), os.Mkdir(filepath.Join(folder, "results"), 0o700))
	for stage, result := range j.Results {
		if filepath.Base(stage) != stage {
			err = errors.Join(err, fmt.Errorf("stage %q: a name must not contain slashes", stage))
			continue
		}
		err = errors.Join(err, os.WriteFile(filepath.Join(folder, "results", stage), []byte(result), 0o600))
	}
	if err != nil {
		_ = os.RemoveAll(folder)
	}
	return folder, err
}
