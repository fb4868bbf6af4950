package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"time"
)

// selector is the environment variable with the index of the active mutant in its sample.
const selector = "DDSCTL_MUTANT"

// brokenMutant matches the index of a mutant in an error of the compiler.
var brokenMutant = regexp.MustCompile(`mutant-(\d+):\d+`)

type fate string

const (
	killed   fate = "killed"
	timedOut fate = "timed out" // an endless loop, or a machine that was too busy
	survived fate = "survived"
)

// tests is the test program of a package, with all mutants of a sample in it.
type tests struct {
	program, folder string
	flags           []string
	timeout         time.Duration
}

// compile builds the tests with the first mutants that compile, and returns those.
func compile(ctx context.Context, folder string, all []mutant, size int, scratch string) (*tests, []mutant, error) {
	program := filepath.Join(scratch, "tests.exe")
	for len(all) > 0 {
		sample := all[:min(size, len(all))]
		overlay, err := writeOverlay(folder, sample, scratch)
		if err != nil {
			return nil, nil, err
		}
		cmd := exec.CommandContext(ctx, "go", "test", "-c", "-vet=off", "-gcflags=-e", "-ldflags=-s -w",
			"-overlay", overlay, "-o", program)
		cmd.Dir = folder
		output, err := cmd.CombinedOutput()
		if err == nil {
			return &tests{program: program, folder: folder}, sample, nil
		}
		var broken []mutant
		for _, match := range brokenMutant.FindAllSubmatch(output, -1) {
			if i, err := strconv.Atoi(string(match[1])); err == nil && i < len(sample) {
				broken = append(broken, sample[i])
			}
		}
		if len(broken) == 0 {
			return nil, nil, fmt.Errorf("compile the tests: %w\n%s", err, output)
		}
		all = slices.DeleteFunc(slices.Clone(all), func(m mutant) bool { return slices.Contains(broken, m) })
	}
	return nil, nil, errors.New("no mutant compiles")
}

// writeOverlay writes the changed files for the flag -overlay of Go, and returns the value of that flag.
func writeOverlay(folder string, sample []mutant, scratch string) (string, error) {
	files := map[string]string{"active_mutant.go": fmt.Sprintf(
		"package %s\nimport \"os\"\nvar activeMutant = os.Getenv(%q)\n", sample[0].syntax.Name, selector)}
	for _, m := range sample {
		files[filepath.Base(m.path)] = withMutants(m.source, sample)
	}
	replace := map[string]string{}
	for name := range files {
		original, err := filepath.Abs(filepath.Join(folder, name))
		if err != nil {
			return "", err
		}
		replace[original] = filepath.Join(scratch, "overlay", name)
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	files["overlay.json"] = string(overlay)
	err = errors.Join(err, writeFiles(filepath.Join(scratch, "overlay"), files))
	return filepath.Join(scratch, "overlay", "overlay.json"), err
}

// withMutants returns a file in which each function first calls a changed copy of its body, if that mutant is active.
func withMutants(s *source, sample []mutant) string {
	text := s.text
	for _, declaration := range slices.Backward(s.syntax.Decls) {
		for i, m := range sample {
			if ast.Decl(m.function) != declaration {
				continue
			}
			start, end := s.offset(m.function.Body.Pos()), s.offset(m.function.Body.End())
			body := s.text[start:m.at.Offset] + m.to + s.text[m.at.Offset+len(m.from):end]
			call := "func() " + body + "(); return"
			if results := m.function.Type.Results; results != nil {
				call = "return func() " + s.text[s.offset(results.Pos()):s.offset(results.End())] + body + "()"
			}
			// The directives make the compiler name the mutant in its errors.
			branch := fmt.Sprintf(`/*line mutant-%d:1*/ if activeMutant == "%[1]d" { %s }; /*line %s:%d*/`,
				i, call, filepath.Base(s.path), s.positions.Line(m.function.Body.Pos()))
			text = text[:start+1] + branch + text[start+1:]
		}
	}
	return text
}

func (t *tests) command(ctx context.Context, active int) *exec.Cmd {
	cmd := exec.CommandContext(ctx, t.program, append([]string{"-test.short", "-test.failfast"}, t.flags...)...)
	cmd.Dir, cmd.Env = t.folder, append(os.Environ(), fmt.Sprint(selector, "=", active))
	return cmd
}

// calibrate runs the tests without a mutant. If they failed, every mutant would count as killed.
func (t *tests) calibrate(ctx context.Context) error {
	if _, err := os.Stat(t.program); err != nil {
		return fmt.Errorf("%s has no tests, so every mutant survives", t.folder)
	}
	start := time.Now()
	if output, err := t.command(ctx, -1).CombinedOutput(); err != nil {
		return fmt.Errorf("the tests fail without a mutant: %w\n%s", err, output)
	}
	t.timeout = 10*time.Second + 5*time.Since(start)
	return nil
}

// run runs the tests with the mutant that has some index in the sample.
func (t *tests) run(ctx context.Context, active int) fate {
	ctx, cancel := context.WithTimeout(ctx, t.timeout)
	defer cancel()
	switch err := t.command(ctx, active).Run(); {
	case err == nil:
		return survived
	case ctx.Err() != nil:
		return timedOut
	}
	return killed
}
