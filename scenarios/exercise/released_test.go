package exercise

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/json"
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

var update = flag.Bool("update", false, "write the criteria of a new release, and add changed ones to earlier.json")

// releasedExercise is an entry in the criteria.json.gz of a release.
type releasedExercise struct {
	Exercise format.Exercise `json:"exercise"`
	// Keyless and Keyed are the fingerprints that its evidence can have.
	Keyless string `json:"keyless"`
	Keyed   string `json:"keyed"`
}

func TestEveryAnswerThatAReleasedCommitAcceptsStillPasses(t *testing.T) {
	releases, err := filepath.Glob("../../testdata/released/*")
	require.NoError(t, err)
	require.NotEmpty(t, releases)
	current, tried := exercisesByLab{}, map[string]bool{}
	for _, release := range releases {
		commit, all := filepath.Base(release), releasedExercises(t, release)
		require.Greater(t, len(all), 50, commit)
		for _, name := range slices.Sorted(maps.Keys(all)) {
			then, now := all[name], current.find(t, name)
			version := name + essenceOf(then.Exercise)
			if tried[version] {
				continue
			}
			tried[version] = true
			if *update && then.loss(t, name, now) != "" {
				addEarlier(t, name, commit, then.Exercise)
			}
			assert.Empty(t, then.loss(t, name, now), "%s of %s: run this test with -update", name, commit)
		}
	}
}

func TestAChangeToAReleasedExerciseIsNoticed(t *testing.T) {
	all := releasedExercises(t, "../../testdata/released/a137bd69")
	for id, change := range map[string]func(format.Exercise){
		"when-it-dies":     func(ex format.Exercise) { ex.Predict.Answer = format.ClearAnswer("a") },
		"failing-requests": func(ex format.Exercise) { ex.Predict.Number.Tolerance = format.Tolerance{Absolute: 1} },
		"eject":            func(ex format.Exercise) { ex.Checks()[0].Weight = 7 },
	} {
		now := today(t, "sharded-redis/"+id)
		change(now)
		assert.NotEmpty(t, all["sharded-redis/"+id].loss(t, "without-earlier-versions/"+id, now), id)
	}
}

// loss describes something that the release accepted and that fails now, or returns "".
func (r releasedExercise) loss(t *testing.T, name string, now format.Exercise) string {
	if now.Predict == nil && withoutWords(now) == withoutWords(r.Exercise) {
		return ""
	}
	e := Evidence{}
	e.Lab, e.Exercise, _ = strings.Cut(name, "/")
	seeds := []string{""}
	if r.Exercise.Varies() {
		seeds = append(seeds, "a", "b", "c")
	}
	for _, e.Seed = range seeds {
		then, err := r.Exercise.For(e.Seed)
		require.NoError(t, err)
		form, err := now.For(e.Seed)
		require.NoError(t, err)
		fingerprints := []string{r.Keyless, r.Keyed}
		if e.Seed != "" {
			if form.Drawn == nil || !maps.Equal(then.Drawn.Parameters, form.Drawn.Parameters) {
				return "the parameters of a seed, which must not change"
			}
			fingerprints = []string{fingerprintWith(then, ""), fingerprintOf(then)}
		}
		for _, e.Criteria = range slices.Compact(fingerprints) {
			if lost := lostAnswer(then, append(rulesFor(form, e), form), e); lost != "" {
				return fmt.Sprintf("%s (seed %q)", lost, e.Seed)
			}
		}
	}
	return ""
}

// lostAnswer describes an answer to one form of a released exercise that none of today's rules passes, or returns "".
func lostAnswer(then format.Exercise, rules []format.Exercise, e Evidence) string {
	rules = slices.DeleteFunc(rules, func(ex format.Exercise) bool { return !e.isFor(ex) })
	passes := func(ex format.Exercise) bool { return gradeBy(ex, e).Passed() }
	switch {
	case len(rules) == 0:
		return "its criteria"
	case then.Predict == nil: // the checks are the same
		return ""
	case then.Predict.Number == nil:
		for e.Answer = range strings.FieldsSeq(keyOf(then)) {
			if !slices.ContainsFunc(rules, passes) {
				return "the choice " + e.Answer
			}
		}
		return ""
	}
	for i, ex := range rules { // they measure the same, so a command can stand for that
		n := *ex.Predict.Number
		n.Measure = format.Measure{Command: &format.Command{}}
		rules[i].Predict = &format.Predict{Number: &n, Control: ex.Predict.Control}
	}
	for measured, span := range acceptedNumbers(then, e.Criteria == fingerprintOf(then)) {
		e.Measure = &Sample{Ran: true, Output: strconv.FormatFloat(measured, 'f', -1, 64)}
		for _, part := range []float64{0.001, 0.5, 0.999} {
			e.Answer = fmt.Sprint(span.Low + part*(span.High-span.Low))
			if !slices.ContainsFunc(rules, passes) {
				return fmt.Sprintf("the number %s for the measurement %g", e.Answer, measured)
			}
		}
	}
	return ""
}

// acceptedNumbers returns what a release accepted after some measurements. It repeats the released rules, so that a
// change of package answer cannot change them.
func acceptedNumbers(ex format.Exercise, isKeyed bool) map[float64]answer.Span {
	around := func(v float64) answer.Span {
		allowed := max(ex.Predict.Number.Tolerance.Absolute, ex.Predict.Number.Tolerance.Relative*math.Abs(v))
		return answer.Span{Low: v - allowed, High: v + allowed}
	}
	accepted := map[float64]answer.Span{}
	control, _ := answer.ControlOf(ex)
	if control == nil {
		for measured := 0.3; measured < 10_000; measured *= 2 {
			accepted[measured] = around(measured)
		}
		return accepted
	}
	known := around(control.Right)
	for step := -9.5; step < 30; step++ {
		measured := control.Right + step*(known.High-control.Right)/8
		seen := around(measured)
		isNear := known.Contains(measured) || seen.Contains(control.Right)
		for _, wrong := range control.Wrong {
			if halfway := (wrong + control.Right) / 2; wrong < control.Right {
				seen.Low = max(seen.Low, halfway)
			} else {
				seen.High = min(seen.High, halfway)
			}
		}
		span := answer.Span{Low: min(known.Low, seen.Low), High: max(known.High, seen.High)}
		if control.Min != nil { // controls have had limits since 96fc8f6e
			span.Low = max(span.Low, min(*control.Min, measured))
		}
		if control.Max != nil {
			span.High = min(span.High, max(*control.Max, measured))
		}
		limits := format.Range{Min: control.Min, Max: control.Max}
		looksWrong := slices.ContainsFunc(control.Wrong, func(wrong float64) bool {
			return wrong == numfmt.Rounded(measured) || (span.Contains(wrong) && !limits.Contains(wrong))
		})
		isRight := span.Contains(measured) && !looksWrong
		if measured >= 0 && isNear && (!isKeyed || isRight) {
			accepted[measured] = span
		}
	}
	return accepted
}

// withoutWords is the same for two tasks whose checks differ only in their texts.
func withoutWords(ex format.Exercise) string {
	ex = criteria(ex)
	for i := range ex.Checks() {
		ex.Do.Checks[i].Text = ""
	}
	return fingerprintOf(ex)
}

// essenceOf is the same for two versions of an exercise that are graded alike.
func essenceOf(ex format.Exercise) string {
	personal, _ := ex.For("a")
	return fmt.Sprint(fingerprintOf(ex), fingerprintOf(personal), ex.Choices())
}

func releasedExercises(t *testing.T, release string) (all map[string]releasedExercise) {
	name := filepath.Join(release, "criteria.json.gz")
	if _, err := os.Stat(name); err != nil && *update {
		var packed bytes.Buffer
		w := gzip.NewWriter(&packed)
		require.NoError(t, json.NewEncoder(w).Encode(exercisesAt(t, filepath.Base(release))))
		require.NoError(t, w.Close())
		require.NoError(t, os.WriteFile(name, packed.Bytes(), 0o600))
	}
	packed, err := os.ReadFile(name)
	require.NoError(t, err, "-update writes it")
	text, err := gzip.NewReader(bytes.NewReader(packed))
	require.NoError(t, err)
	require.NoError(t, json.NewDecoder(text).Decode(&all))
	return all
}

// exercisesAt reads the catalogue of a commit from git. Today's code adds controls, which early releases did not have.
func exercisesAt(t *testing.T, commit string) map[string]releasedExercise {
	dir, all := t.TempDir(), map[string]releasedExercise{}
	said, err := exec.Command("sh", "-c", `git -C ../.. archive "$0" labs | tar -xC "$1"`, commit, dir).CombinedOutput()
	require.NoError(t, err, string(said))
	_, noControls := os.Stat(filepath.Join(dir, "labs", "control.go"))
	folders := map[string]string{"": "ch*/*", "implement-": "ch*/*/implement", "design-": "briefs/*"}
	for prefix, pattern := range folders {
		files, err := fs.Glob(os.DirFS(dir), "labs/"+pattern+"/lab.yaml")
		require.NoError(t, err)
		for _, file := range files {
			lab, err := labs.Open(t.Context(), filepath.Join(dir, filepath.Dir(file)), labs.Options{Inspect: true})
			require.NoError(t, err)
			for _, ex := range lab.Format.Exercises {
				if noControls != nil {
					cmp.Or(ex.Predict, &format.Predict{}).Control = format.Secret{}
					cmp.Or(ex.Personal, &format.Personal{}).Control = format.Secret{}
				}
				name := prefix + strings.Split(file, "/")[2] + "/" + ex.ID
				all[name] = releasedExercise{gradable(ex), fingerprintWith(ex, ""), fingerprintOf(ex)}
			}
		}
	}
	return all
}

// gradable returns an exercise without the parts that grading does not need.
func gradable(ex format.Exercise) format.Exercise {
	kept := criteria(ex)
	if ex.Predict == nil {
		return kept
	}
	kept.Do, kept.Predict = nil, ex.Predict
	for i := range kept.Predict.Choices {
		kept.Predict.Choices[i].Text = ""
	}
	if p := ex.Personal; p != nil {
		kept.Personal = &format.Personal{Parameters: p.Parameters, Number: p.Number, Control: p.Control}
	}
	return kept
}

// addEarlier adds a version of an exercise to earlier.json, which has one on each line.
func addEarlier(t *testing.T, name, commit string, ex format.Exercise) {
	all, err := earlierCriteria()
	require.NoError(t, err)
	for all[name].ID != "" {
		name += "@" + commit
	}
	all[name] = ex
	text, err := os.ReadFile("earlier.json")
	require.NoError(t, err)
	entry, err := json.Marshal(ex)
	require.NoError(t, err)
	lines := strings.Split(string(text[len("{\n"):len(text)-len("\n}\n")]), ",\n")
	lines = append(lines, fmt.Sprintf("%q: %s", name, entry))
	slices.Sort(lines)
	require.NoError(t, os.WriteFile("earlier.json", []byte("{\n"+strings.Join(lines, ",\n")+"\n}\n"), 0o600))
}
