package main

import (
	"math/rand/v2"
	"os"
	"strings"
	"testing"
)

func TestACommandCountsOnlyIfItHasDoneItsWork(t *testing.T) {
	c := command{shows: "load/", times: 2}
	for _, tt := range []struct {
		exit         int
		output, want string
	}{
		{0, "load/1 load/2", ""},
		{0, "load/1", `printed "load/" 1 times instead of 2`},
		{1, "load/1 load/2", "exited with code 1 instead of 0"},
		{124, "", "exceeded the time limit"},
	} {
		got := ""
		if err := c.check(tt.exit, []byte(tt.output)); err != nil {
			got = err.Error()
		}
		if got != tt.want {
			t.Errorf("exit code %d with %q: got %q, want %q", tt.exit, tt.output, got, tt.want)
		}
	}
}

func TestTheSummaryNamesTheHighestRatiosOfTimeOrMemory(t *testing.T) {
	grown := func(name string, seconds, megabytes float64) result {
		return result{row: row{name: name}, usual: cost{1, 1}, large: cost{seconds, megabytes}}
	}
	var out strings.Builder
	summarize(&out, []result{grown("flat", 1, 1), grown("slow", 90, 2), grown("linear", 10, 3), grown("fat", 2, 40)})

	if want := "  90.0  slow\n  40.0  fat\n  10.0  linear\n"; !strings.HasSuffix(out.String(), want) {
		t.Errorf("got\n%s\nwant it to end with\n%s", &out, want)
	}
}

func TestTheSeedDeterminesAProject(t *testing.T) {
	generate := func(seed uint64) string {
		in := &input{size: 20, random: rand.New(rand.NewPCG(seed, 0)), dir: t.TempDir()}
		if err := in.layeredProject(); err != nil {
			t.Fatal(err)
		}
		text, err := os.ReadFile(in.path("shop/compose.yaml"))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}

	first, again, other := generate(1), generate(1), generate(2)
	if first != again || first == other {
		t.Errorf("the same seed gives the same project: %v; another seed does: %v", first == again, first == other)
	}
}
