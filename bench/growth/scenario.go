package main

import (
	"fmt"
	"os"
	"path/filepath"
)

var scenarioRows = []row{
	{name: "scenario simulate", usual: 60, unit: "seconds", prepare: func(in *input) (command, error) {
		return command{args: words("scenario simulate load.yaml"), shows: "Load: holds"}, in.scenario(in.size)
	}},
	{name: "scenario simulate, a project", usual: 20, unit: "services", prepare: func(in *input) (command, error) {
		if err := in.layeredProject(); err != nil {
			return command{}, err
		}
		const scenario = "version: 1\ntitle: Load\nlab: ./shop\nphases: [{name: steady, for: 10s}]\n"
		c := command{args: words("scenario simulate load.yaml"), shows: "Load: holds"}
		return c, in.write("load.yaml", scenario)
	}},
	{name: "scenario report RUN", usual: 60, unit: "seconds", prepare: func(in *input) (command, error) {
		return command{args: words("scenario report load.simulated"), shows: "report.html"}, in.savedRuns(1, in.size)
	}},
	{name: "scenario report, many runs", usual: 20, unit: "runs", prepare: func(in *input) (command, error) {
		return command{args: words("scenario report"), shows: "simulated/", times: in.size}, in.savedRuns(in.size, 30)
	}},
	{name: "scenario report, long runs", usual: 60, unit: "seconds", prepare: func(in *input) (command, error) {
		const runs = 10
		return command{args: words("scenario report"), shows: "simulated/", times: runs}, in.savedRuns(runs, in.size)
	}},
}

// scenario writes load.yaml, in which one shard of sharded-redis is slow for a random part of the time.
func (in *input) scenario(seconds int) error {
	const text = `version: 1
title: Load
lab: sharded-redis
seed: %d
phases:
  - {name: steady, for: %dms}
  - {name: slow, for: %dms, steps: [{inject: [delay, "twemproxy->redis-%d", --delay, %dms]}]}
`
	total := seconds * 1000
	slow := total/4 + in.random.IntN(total/2)
	seed, shard, delay := in.random.Uint32(), 1+in.random.IntN(3), 10+in.random.IntN(40)
	return in.write("load.yaml", fmt.Sprintf(text, seed, total-slow, slow, shard, delay))
}

// savedRuns simulates one run, and links its record into the folders of the others.
func (in *input) savedRuns(runs, seconds int) error {
	if err := in.scenario(seconds); err != nil {
		return err
	}
	if err := in.run(words("scenario simulate load.yaml")); err != nil {
		return err
	}

	parent := in.path("state/ddsctl/runs/load.simulated")
	record := filepath.Join(parent, "latest", "record.json")
	for i := 1; i < runs; i++ {
		folder := filepath.Join(parent, fmt.Sprintf("20200101-%06d", i))
		if err := os.Mkdir(folder, 0o755); err != nil {
			return err
		}
		if err := os.Link(record, filepath.Join(folder, "record.json")); err != nil {
			return err
		}
	}
	return nil
}
