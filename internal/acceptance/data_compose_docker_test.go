//go:build linux

package acceptance

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/extension"
)

var dataSeeds = []uint64{18, 20, 55}

const stepsPerSeed = 12

// searchedSeeds returns the seeds in DDSCTL_COMPARE_SEEDS, such as 100-199, or else dataSeeds.
func searchedSeeds(t *testing.T) (seeds []uint64) {
	given := os.Getenv("DDSCTL_COMPARE_SEEDS")
	if given == "" {
		return dataSeeds
	}

	var first, last uint64
	_, err := fmt.Sscanf(given, "%d-%d", &first, &last)
	require.NoError(t, err, "DDSCTL_COMPARE_SEEDS must be FIRST-LAST")
	for seed := first; seed <= last; seed++ {
		seeds = append(seeds, seed)
	}
	return seeds
}

func TestTheSeedsForAUsersDataPlayEveryStep(t *testing.T) {
	var played []string
	for _, seed := range dataSeeds {
		for _, step := range randomSteps(seed, stepsPerSeed) {
			played = append(played, step.name)
		}
	}

	for _, step := range projectSteps {
		require.Contains(t, played, step.name)
	}
}

func TestWhateverComposeKeepsDdsctlKeeps(t *testing.T) {
	for _, seed := range searchedSeeds(t) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { compareWithCompose(t, seed) })
	}
}

// compareWithCompose plays the steps of a seed with its project. Whatever Compose leaves alone, ddsctl must too.
func compareWithCompose(t *testing.T, seed uint64) {
	drawn, temporary := drawProject(seed), t.TempDir()
	t.Log(drawn)
	t.Setenv(tokenVariable, token)
	reference, ours := newTwin(t, fmt.Sprint("compose-", seed), drawn), newTwin(t, fmt.Sprint("ddsctl-", seed), drawn)
	ours.env = append(ours.env, "TMPDIR="+temporary)
	t.Chdir(ours.folder)

	expected, actual := change{after: reference.wholeState()}, change{after: ours.wholeState()}
	for i, step := range randomSteps(seed, stepsPerSeed) {
		t.Logf("step %d: %s", i, step.name)
		ours.random = rand.New(rand.NewPCG(seed, uint64(2+i)))
		step.compose(reference)
		step.ddsctl(ours)
		if i == 0 {
			reference.tagRelease()
			ours.tagRelease()
		}

		readable, oursReadable := reference.mark(i), ours.mark(i)
		require.Equal(t, step.to == absent || step.to == stopped, len(readable) == 0)
		expected, actual = change{expected.after, reference.wholeState()}, change{actual.after, ours.wholeState()}
		if step.to != absent {
			maps.DeleteFunc(actual.after.belongings, isVariantImage) // they stay until `lab down`
			maps.DeleteFunc(actual.after.imageIDs, func(tag, _ string) bool { return isVariantTag(tag) })
		}

		require.Empty(t, strings.Join(actual.beyond(expected), "\n"), "what only ddsctl has changed")
		require.Subset(t, oursReadable, readable, "the markers that the services can read")
		ours.requireNothingTemporary(temporary)
	}
}

func isVariantTag(tag string) bool { return strings.HasPrefix(tag, extension.OwnRepository("NAME")) }

func isVariantImage(b belonging, _ bool) bool { return b.place == inImages && isVariantTag(b.name) }

// tagRelease gives the running image a tag that no file names.
func (p *twin) tagRelease() {
	image := dockerOutput(p.t, "inspect", "--format", "{{.Image}}", p.name+"-web-1")
	dockerOutput(p.t, "tag", image, p.name+"-site:release")
}

// requireNothingTemporary fails the test if a variant still runs, or if something of a private copy is left.
func (p *twin) requireNothingTemporary(temporaryFolder string) {
	for _, c := range p.state().Containers {
		require.NotEqual(p.t, "old", c.Labels["version"], c.Name)
	}

	p.requireNoCopy()
	left, err := filepath.Glob(filepath.Join(temporaryFolder, "ddsctl-tmp-*"))
	require.NoError(p.t, err)
	require.Empty(p.t, left)
}
