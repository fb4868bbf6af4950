// Command testsummary reads the events of `go test -json`. It prints the slowest packages, and the command that repeats
// each failure. Its arguments are variables that these commands must set, as NAME=VALUE.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
)

const module = "github.com/ddsctl/ddsctl"

func main() {
	if err := summarize(os.Stdout, os.Stdin, os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "testsummary:", err)
		os.Exit(1)
	}
}

func summarize(out io.Writer, in io.Reader, variables []string) error {
	results, err := readResults(in)
	if err != nil {
		return err
	}

	printSlowest(out, results)
	printCommands(out, results, variables)
	return nil
}

// event is about a test, or about a package if Test is empty.
type event struct {
	Action, Package, Test string
	Elapsed               float64 // in seconds
}

// readResults returns the events with which a test or a package has passed or failed.
func readResults(in io.Reader) ([]event, error) {
	var results []event
	for decoder := json.NewDecoder(in); ; {
		var e event
		err := decoder.Decode(&e)
		if errors.Is(err, io.EOF) {
			return results, nil
		}
		if err != nil {
			return nil, fmt.Errorf("read the events of go test: %w", err)
		}

		if e.Action == "pass" || e.Action == "fail" {
			results = append(results, e)
		}
	}
}
