package implement

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
)

func TestTheCauseOfAFailedDockerfileIsFoundAmongItsOutput(t *testing.T) {
	const (
		step  = "[2/3] RUN apt-get install -y default-jdk-headless"
		cause = "update-alternatives: error: error creating symbolic link '/usr/share/man/man1/java.1.gz.dpkg-tmp'"
		end   = "build image x: exit code: 100"
	)
	noise := slices.Repeat([]string{"Setting up libgpg-error0:amd64 (1.51-4) ..."}, 150)
	log := slices.Concat([]string{"[1/3] RUN true", "error: one that did not matter", step},
		noise, []string{cause}, noise,
		[]string{"E: Sub-process /usr/bin/dpkg returned an error code (1)", end})
	shown := causeIn(log)
	require.Equal(t, []string{step, cause}, shown[:2])
	require.Equal(t, end, shown[len(shown)-1])
	require.LessOrEqual(t, len(shown), causeLines)

	short := []string{"Step 2/2 : RUN make", "no rule to make target", end}
	require.Equal(t, short, causeIn(append([]string{"Step 1/2 : FROM x"}, short...)))
	require.Equal(t, []string{end}, causeIn([]string{end}))
}

func TestAFailedBuildShowsItsFirstErrors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, test := newTester(t)
		test.output.freezeExplained("the first error\n" + strings.Repeat("a later error\n", 50))
		f.broken = explainedFailure{failure: "your program does not compile", cause: []string{"the first error"}}
		result, err := test.all(t.Context(), false)
		require.NoError(t, err)
		require.Equal(t, "your program does not compile", result.Stages[0].Why)
		require.Equal(t, "output:\n    the first error", result.Stages[0].Details)
	})
}

func TestAMissingPackageIsNamedWithTheWayOut(t *testing.T) {
	for _, c := range []struct {
		files        []string
		output, want string
	}{
		{[]string{"main.py", "requirements.txt", "env/pyvenv.cfg"}, "ModuleNotFoundError: No module named 'requests'",
			"package requests .* nothing from requirements.txt or the virtual environment env\\."},
		{[]string{"main.go", "go.sum"}, "main.go:4:2: missing go.sum entry for module providing package " +
			"github.com/google/uuid (imported by program); to add:",
			"package github.com/google/uuid is .* from go.sum"},
		{[]string{"main.go"}, "main.go:4:2: no required module provides package example.com/x; to add it:",
			"package example.com/x is .* standard library\\. "},
		{[]string{"Main.java", "pom.xml"}, "Main.java:1: error: package org.json does not exist",
			"org.json .* pom.xml"},
		{[]string{"main.js"}, "Error: Cannot find module 'express'", "package express "},
		{[]string{"main.js"}, "Error: Cannot find module './ring.js'", ""},
		{[]string{"main.py", "requirements.txt"}, "KeyError: 'token'", ""},
	} {
		f, test := newTester(t)
		test.folder = folderWith(t, c.files...)
		test.pattern.Name = "lock"
		test.output.freeze(c.output)
		f.broken = failure("your program has crashed")
		result, err := test.all(t.Context(), false)
		require.NoError(t, err)
		details := result.Stages[0].Details
		if c.want == "" {
			require.NotContains(t, details, "Dockerfile")
			continue
		}
		require.Regexp(t, c.want, details)
		require.Regexp(t, "\nddsctl implement lock .*"+filepath.Base(test.folder.Dir)+".? --language docker", details)
	}
}

func TestACrashShowsTheLearnersFileAndLine(t *testing.T) {
	log := "/program/source/main.js:31\nconst x = ;\n          ^\n\nSyntaxError: Unexpected token ';'\n" +
		strings.Repeat("    at Module._load (node:internal/modules/cjs/loader:1104:12)\n", 7) + "\nNode.js v20.19.2\n"
	cause := exitFailure("app", 1, log).cause
	require.Regexp(t, `^main.js:31\nconst x = ;\n +\^\nSyntaxError`, strings.Join(cause, "\n"))
	require.LessOrEqual(t, len(cause), crashLines)
}
