package main

import (
	"errors"
	"fmt"
	"os"
	"strings"
)

var projectRows = []row{
	{name: "lab lint", usual: 20, unit: "services", prepare: func(in *input) (command, error) {
		return command{args: words("lab lint shop"), shows: "shop"}, in.layeredProject()
	}},
	{name: "explore --dry-run", usual: 20, unit: "services", prepare: func(in *input) (command, error) {
		c := command{args: words("explore shop --dry-run --simulated"), shows: "\nkill ", times: in.size}
		return c, in.layeredProject()
	}},
	{name: "lab up --dry-run", usual: 20, unit: "services", containers: true,
		prepare: func(in *input) (command, error) {
			return command{args: words("lab up shop --dry-run"), shows: "create", times: in.size}, in.layeredProject()
		}},
	{name: "lab up", usual: 3, unit: "replicas", containers: true, once: true,
		prepare: func(in *input) (command, error) {
			return command{args: words("lab up shop"), shows: "is up"}, in.replicatedProject()
		}},
	{name: "lab status", usual: 3, unit: "replicas", containers: true, prepare: func(in *input) (command, error) {
		c := command{args: words("lab status %s", projectName()), shows: "cache", times: in.size}
		return c, in.runningProject()
	}},
	{name: "lab down", usual: 3, unit: "replicas", containers: true, once: true,
		prepare: func(in *input) (command, error) {
			return command{args: words("lab down %s --volumes", projectName()), shows: "removed"}, in.runningProject()
		}},
}

func projectName() string { return fmt.Sprint("growth-", os.Getpid()) }

// layeredProject writes the folder shop. Each service depends on up to three of the eight before it, and users call the
// last one.
func (in *input) layeredProject() error {
	const dependencies, reach = 3, 8

	var compose strings.Builder
	fmt.Fprintf(&compose, "name: %s\nservices:\n", projectName())
	for i := range in.size {
		var needs []string
		for _, back := range in.random.Perm(min(i, reach))[:min(i, dependencies)] {
			needs = append(needs, fmt.Sprint("s", i-1-back))
		}
		fmt.Fprintf(&compose, "  s%d: {image: ddsctl/redis, expose: [6379], depends_on: [%s]}\n",
			i, strings.Join(needs, ", "))
	}

	const lab = `version: 1
title: Shop
workloads: [{name: users, target: "redis://s%d:6379", arrival: {rate: 20}}]
`
	return errors.Join(
		in.write("shop/compose.yaml", compose.String()),
		in.write("shop/lab.yaml", fmt.Sprintf(lab, in.size-1)),
	)
}

// replicatedProject writes the folder shop, with the replicas of one service. Its containers are removed at the end.
func (in *input) replicatedProject() error {
	in.cleanup = append(in.cleanup, words("lab down ./shop --volumes")) // by its folder, it may be gone already
	const compose = "name: %s\nservices:\n  cache: {image: ddsctl/redis, expose: [6379], scale: %d}\n"
	return in.write("shop/compose.yaml", fmt.Sprintf(compose, projectName(), in.size))
}

func (in *input) runningProject() error {
	if err := in.replicatedProject(); err != nil {
		return err
	}
	return in.run(words("lab up shop"))
}
