//go:build linux

package main

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The load of bench/http.sh in a trial run.
const (
	trialConnections = 50
	trialRequests    = 100
	trialDuration    = time.Second
)

// TestMain acts as a load generator if the test program is called by the name of one. FLAW is "PROGRAM FLAW".
func TestMain(m *testing.M) {
	name := filepath.Base(os.Args[0])
	if !slices.Contains([]string{"ddsctl", "wrk", "vegeta"}, name) {
		os.Exit(m.Run())
	}
	if err := imitate(name, strings.TrimPrefix(os.Getenv("FLAW"), name+" "), os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// imitate sends requests and prints a report like the named program.
func imitate(name, flaw string, args []string) error {
	requests, connections, duration, failed := trialRequests, trialConnections, trialDuration, 0
	switch flaw {
	case "sends few":
		requests = 8
	case "uses few connections":
		connections = 2
	case "has errors":
		failed = 1
	case "crashes":
		return fmt.Errorf("%s crashed", name)
	}
	line := strings.Join(args, " ")
	if args[0] == "attack" {
		targets, err := os.ReadFile(args[slices.Index(args, "-targets")+1])
		if err != nil {
			return err
		}
		line = string(targets)
	}
	if args[0] == "attack" || slices.Contains(args, "--rate") {
		duration = 0
	}
	if address := regexp.MustCompile(`127\.0\.0\.1:\d+`).FindString(line); address != "" && flaw != "only pretends" {
		if err := send(address, requests, connections, duration); err != nil {
			return err
		}
	}
	switch name {
	case "ddsctl":
		fmt.Printf(`{"total_dropped": 0, "total_succeeded": %d, "total_failed": %d}`+"\n", requests-failed, failed)
	case "vegeta":
		fmt.Printf(`{"requests":%d,"status_codes":{"200":%d}}`+"\n", requests, requests-failed)
	case "wrk":
		fmt.Printf("  %d requests in 1.00s\n%s", requests, strings.Repeat("  Socket errors: read 1\n", failed))
	}
	return nil
}

// send sends requests over the connections in turn, with a pause after the first one.
func send(address string, requests, connections int, pause time.Duration) error {
	conns := make([]net.Conn, connections)
	for i := range conns {
		conn, err := net.Dial("tcp", address)
		if err != nil {
			return err
		}
		defer conn.Close()
		conns[i] = conn
	}
	for i := range requests {
		conn := conns[i%connections]
		if _, err := fmt.Fprint(conn, "GET / HTTP/1.1\r\n\r\n"); err != nil {
			return err
		}
		response, err := http.ReadResponse(bufio.NewReader(conn), nil)
		if err != nil {
			return err
		}
		if err := response.Body.Close(); err != nil {
			return err
		}
		if i == 0 {
			time.Sleep(pause)
		}
	}
	return nil
}

func TestARoundInWhichAProgramDoesNotDoItsWorkCostsOnlyItsRow(t *testing.T) {
	self, err := os.Executable()
	require.NoError(t, err)
	programs := t.TempDir()
	for _, name := range []string{"ddsctl", "wrk", "vegeta"} {
		require.NoError(t, os.Symlink(self, filepath.Join(programs, name)))
	}
	for flaw, want := range map[string]string{
		"none":                     "",
		"vegeta sends few":         "round 1 is invalid: vegeta delivered 8 of 100 requests",
		"vegeta has errors":        "round 1 is invalid: vegeta reports errors",
		"wrk only pretends":        "round 1 is invalid: wrk reports 100 successful requests, but the server received 0",
		"wrk uses few connections": "round 1 is invalid: wrk used 2 connections instead of 50",
		"wrk has errors":           "round 1 is invalid: wrk reports errors",
		"wrk crashes":              "failed: wrk crashed",
		"ddsctl has errors":        "round 1 is invalid: ddsctl reports errors",
	} {
		t.Run(flaw, func(t *testing.T) {
			t.Parallel()
			file := filepath.Join(t.TempDir(), "results")
			script := exec.CommandContext(t.Context(), "../http.sh")
			script.Env = append(os.Environ(), "FLAW="+flaw, "BENCH_QUICK=1", "BENCH_RESULTS="+file,
				"DDSCTL="+filepath.Join(programs, "ddsctl"), "PATH="+programs+":"+os.Getenv("PATH"))
			output, scriptErr := script.CombinedOutput()
			results, err := os.ReadFile(file)
			require.NoError(t, err, "%s", output)
			require.Equal(t, flaw == "wrk crashes", scriptErr != nil, "%s", output)
			require.Contains(t, string(output), want)
			recorded := string(results)
			require.NotContains(t, recorded, `"subject":"`+strings.Fields(flaw)[0]+`"`, "the invalid run was recorded")
			switch {
			case want == "":
				require.Equal(t, 6, strings.Count(recorded, `"kind":"sample"`))
				require.Contains(t, recorded, "delay at 100 per second, the most that both sustain, p99")
				const missed = "At 200 per second, round 1 is invalid: ddsctl delivered 100 of 200"
				require.Contains(t, string(output), missed)
				require.NotContains(t, recorded, missed, "the page has the method, and no log")
				require.NotContains(t, recorded, `"kind":"invalid"`)
			case scriptErr == nil:
				require.Regexp(t, `"kind":"invalid".*`+want, recorded)
				require.Contains(t, recorded, `"kind":"sample"`, "the other programs were measured")
			}
		})
	}
}
