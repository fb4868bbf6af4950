package main

import (
	"encoding/json/v2"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"strings"
)

// jobLimit is the time up to which suites share a job, in minutes. Each job also has to compile ddsctl first.
const jobLimit = 30

// jobs divides all affected suites, chosen or not, into plans for separate machines. Each has suites of one kind, and
// their prerequisites. A suite that takes longer than jobLimit gets a job of its own.
func (p *plan) jobs() (jobs []*plan) {
	for _, c := range slices.Concat(p.chosen, p.leftOut) {
		if !addToJob(jobs, c) {
			job := &plan{}
			job.choose(c, math.MaxInt64)
			jobs = append(jobs, job)
		}
	}
	return jobs
}

// addToJob adds a candidate to the first job of its kind that has time for it, and reports whether there is one.
func addToJob(jobs []*plan, c candidate) bool {
	for _, job := range jobs {
		if job.chosen[0].kind == c.kind && job.choose(c, minutes(jobLimit)) {
			return true
		}
	}
	return false
}

// jobName returns a name that no other job has. GitHub also uses it for the job's results.
func jobName(job *plan) string {
	if others := len(job.chosen) - 1; others > 0 {
		return fmt.Sprintf("%s and %d more", job.chosen[0].suite, others)
	}
	return job.chosen[0].String()
}

func printJobs(out io.Writer, jobs []*plan) {
	if len(jobs) == 0 {
		fmt.Fprintln(out, nothingChosen)
	}
	for _, job := range jobs {
		fmt.Fprintf(out, "\nThe job %q, for about %.0f minutes:\n", jobName(job), roundUp(job.duration))
		printReasons(out, job.chosen)
	}
}

// matrixEntry is a job in the matrix of .github/workflows/ci.yml.
type matrixEntry struct {
	Name     string `json:"name"`
	Commands string `json:"commands"` // one on each line
}

// writeJobs writes a JSON array on a single line. Without jobs it is [], which the workflow looks for.
func writeJobs(file string, jobs []*plan) error {
	var matrix []matrixEntry
	for _, job := range jobs {
		var commands []string
		for _, s := range job.steps() {
			commands = append(commands, s.command())
		}
		matrix = append(matrix, matrixEntry{jobName(job), strings.Join(commands, "\n")})
	}
	text, err := json.Marshal(matrix)
	if err != nil {
		return fmt.Errorf("encode the jobs: %w", err)
	}
	return os.WriteFile(file, text, 0o644)
}
