package main

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
)

// buildFlags are those of the Makefile. With others, the command would compile every dependency again.
const buildFlags = "-trimpath -gcflags=all=-dwarf=false"

// failure is a test that has failed, or a package if Test is empty.
type failure struct{ Package, Test string }

// contains reports whether another failure is a part of this one: a test of the package, or a subtest of the test.
func (f failure) contains(other failure) bool {
	if f.Package != other.Package || f == other {
		return false
	}
	return f.Test == "" || strings.HasPrefix(other.Test, f.Test+"/")
}

// command returns the command that runs nothing but what has failed.
func (f failure) command() string {
	command := "go test " + buildFlags + " ." + strings.TrimPrefix(f.Package, module)
	if f.Test == "" {
		return command
	}

	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(f.Test), "/", "$/^") + "$"
	return command + " -run '" + strings.ReplaceAll(pattern, "'", `'\''`) + "'"
}

// printCommands prints the command that repeats each failure.
func printCommands(out io.Writer, events []event, variables []string) {
	var failures []failure
	for _, e := range events {
		if e.Action == "fail" {
			failures = append(failures, failure{e.Package, e.Test})
		}
	}
	if len(failures) == 0 {
		return
	}

	fmt.Fprint(out, "\nTo repeat each failure:\n\n")
	for _, f := range failures {
		if !slices.ContainsFunc(failures, f.contains) {
			fmt.Fprintln(out, "   ", strings.Join(append(slices.Clip(variables), f.command()), " "))
		}
	}
}
