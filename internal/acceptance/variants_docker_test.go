//go:build unix

package acceptance

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

const (
	// flawlessFor is how long a workload must succeed without any failure.
	flawlessFor = 5 * time.Second
	// trafficTimeout is how long a lab may take to get there.
	trafficTimeout = 90 * time.Second
)

// silentRegistry matches the error about a registry that does not respond, unlike one that lacks the image.
var silentRegistry = regexp.MustCompile(`\bregistry [\w.:-]+: `)

// unplayedVariants returns the variants of a lab that no command of its guide, and no lesson, exercise, pattern,
// incident, try list or scenario starts.
func unplayedVariants(t *testing.T, lab *labs.Lab) []string {
	folders, err := filepath.Glob(repository + "labs/ch*/" + lab.Slug)
	require.NoError(t, err)
	require.Len(t, folders, 1)
	played := guideLines(lab.Guide())
	for _, name := range []string{filepath.Join(folders[0], "lab.yaml"), filepath.Join(folders[0], "incidents.yaml"),
		repository + "scenarios/library/" + lab.Slug + ".yaml"} {
		text, err := os.ReadFile(name)
		if !errors.Is(err, fs.ErrNotExist) {
			require.NoError(t, err)
		}
		played = append(played, regexp.MustCompile(`\bvariant: \S+`).FindAllString(string(text), -1)...)
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(lab.Format.Variants)), func(name string) bool {
		starts := regexp.MustCompile(`(--variant[ =]|^variant: )"?` + regexp.QuoteMeta(name) + `($|[^\w-])`)
		return slices.ContainsFunc(played, starts.MatchString)
	})
}

func TestAVariantThatOnlyASentenceNamesIsUnplayed(t *testing.T) {
	for slug, want := range map[string][]string{"log-normalizer": {"fluentd"}, "mysql-health": {}} {
		lab, err := labs.Open(t.Context(), slug, labs.Options{})
		require.NoError(t, err)
		require.NotEmpty(t, lab.Format.Variants)
		require.Equal(t, want, unplayedVariants(t, lab))
	}
}

// TestUnplayedVariantsStart starts each variant that no other test plays. `make variants-test` runs it.
func TestUnplayedVariantsStart(t *testing.T) {
	if os.Getenv("DDSCTL_VARIANTS_TEST") == "" {
		t.Skip("takes long: make variants-test")
	}
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	wanted := wantedLabs(t)
	for _, e := range slices.DeleteFunc(slices.Clone(catalogue), func(e labs.Entry) bool { return !wanted(e) }) {
		lab, err := labs.Open(t.Context(), e.Slug, labs.Options{})
		require.NoError(t, err)
		for _, variant := range unplayedVariants(t, lab) {
			t.Run(e.Slug+"/"+variant, func(t *testing.T) { startVariant(t, e.Slug, variant) })
		}
	}
}

func startVariant(t *testing.T, slug, variant string) {
	lab, err := labs.Open(t.Context(), slug, labs.Options{Variant: variant})
	require.NoError(t, err)
	u := newUser(t, slug)
	t.Cleanup(func() { _ = u.command(context.Background(), "lab", "down", u.name).Run() }) // newUser checks the result
	up := []string{"lab", "up", slug, "--variant", variant, "--name", u.name, "--free-ports"}
	_, messages, code := u.tryWithin(30*time.Minute, up...) // it may build images
	if code != 0 && silentRegistry.MatchString(messages) {
		t.Skipf("NOT RUN, because its image must be pulled and no registry responds:\n%s", messages)
	}
	require.Zero(t, code, messages)
	u.watchUntilItWorks(lab)
}

// watchUntilItWorks expects the traffic of a running lab to succeed, and its nodes to be well.
func (u *user) watchUntilItWorks(lab *labs.Lab) {
	t := u.t
	var missing []string
	_, err := u.watch(func(all []telemetry.Snapshot) bool {
		missing = nil
		now := all[len(all)-1]
		for _, w := range lab.Workloads() {
			if !waits(w) && !succeeds(all, w.Name, replay.TeachesErrors(lab.Slug, w.Name)) {
				missing = append(missing, "the workload "+w.Name+" does not succeed")
			}
		}
		for _, n := range now.Nodes {
			if slices.Contains(unwell, n.Health) {
				missing = append(missing, n.Name+" is "+string(n.Health))
			}
		}
		missing = append(missing, undone(all)...)
		watched := now.Time.Sub(all[0].Time)
		return len(missing) == 0 && watched >= flawlessFor || watched > trafficTimeout
	})
	require.NoError(t, err)
	figures, _ := u.run("lab", "watch", u.name, "--once")
	require.Empty(t, strings.Join(missing, "; "), figures)
	t.Log(figures)
}

// workDone lists the statistics that are positive once a node has finished some work. A lab with a queue accepts its
// orders even if every one of them fails later.
var workDone = []string{"workqueue_done", "reduce_runs_total_per_second"}

// undone describes the statistics in workDone that a node reports, but that have never been positive.
func undone(all []telemetry.Snapshot) []string {
	done := map[string]bool{}
	for _, s := range all {
		for _, n := range s.Nodes {
			for _, stat := range workDone {
				if value, reported := n.Stats[stat]; reported {
					text := n.Name + " has finished no work (" + stat + ")"
					done[text] = done[text] || value > 0
				}
			}
		}
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(done)), func(text string) bool { return done[text] })
}

var unwell = []telemetry.Health{telemetry.HealthStarting, telemetry.HealthFailing, telemetry.HealthDown}

// waits reports whether a workload sends nothing until the learner starts it.
func waits(w workload.Spec) bool {
	return w.Manual || len(w.Arrival.Steps) > 0 && w.Arrival.Steps[0].Rate == 0
}

// succeeds reports whether requests of a workload have succeeded in any period of flawlessFor. None may have failed in
// it, unless the lab is about such errors.
func succeeds(all []telemetry.Snapshot, name string, teachesErrors bool) bool {
	var first telemetry.Traffic
	var since time.Time
	for _, s := range all {
		i := slices.IndexFunc(s.Traffic, func(t telemetry.Traffic) bool { return t.Workload == name })
		switch {
		case i < 0:
		case since.IsZero(), !teachesErrors && s.Traffic[i].TotalFailed > first.TotalFailed:
			first, since = s.Traffic[i], s.Time
		case s.Time.Sub(since) >= flawlessFor && s.Traffic[i].TotalSucceeded > first.TotalSucceeded:
			return true
		}
	}
	return false
}
