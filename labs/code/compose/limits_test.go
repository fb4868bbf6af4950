package compose_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/compose"
)

// numbered repeats a line, with its number for THIS and the one before for LAST.
func numbered(n int, line string) string {
	var b strings.Builder
	for i := 1; i <= n; i++ {
		b.WriteString(strings.NewReplacer("THIS", fmt.Sprint(i), "LAST", fmt.Sprint(i-1)).Replace(line) + "\n")
	}
	return b.String()
}

func TestAProjectPastALimitIsRefused(t *testing.T) {
	type files = map[string]string
	const (
		main    = "compose.yaml"
		service = "services: {a: {image: a}}\n"
		deep    = "is nested more than 100 levels deep"
		entries = "has more than 200000 entries after aliases are expanded"
		text    = "has more than 32 MiB of text after aliases and variables are expanded"
	)
	r := strings.Repeat
	growing := "A0=xxxxxxxxxx\n" + numbered(10, "ATHIS="+r("${ALAST}", 10))
	big := "BIG=" + r("x", 1<<20) + "\n"
	nested := "x-d: " + r("{a: ", 5000) + "1" + r("}", 5000) + "\n" + service
	ladder := files{main: "include: [f30.yaml]", "f0.yaml": service}
	for i := range 30 {
		ladder[fmt.Sprintf("f%d.yaml", i+1)] = fmt.Sprintf("include: [f%d.yaml, f%[1]d.yaml]", i)
	}
	for name, c := range map[string]struct {
		files files
		want  string
	}{
		"nested":             {files{main: nested}, "compose.yaml:1:402: " + deep},
		"deeper than parsed": {files{main: "x-d: " + r("[", 100_000)}, deep},
		"nested override":    {files{main: service, "compose.override.yaml": nested}, "compose.override.yaml:1:402: " + deep},
		"nested include":     {files{main: "include: [b.yaml]", "b.yaml": nested}, "b.yaml:1:402: " + deep},
		"nested base":        {files{main: "services: {<<: {b: {extends: {file: b.yaml, service: a}}}}", "b.yaml": nested}, deep},
		"named by its .env": {files{main: "include: [in/a.yaml]", "in/a.yaml": "include: ['${F:-ok.yaml}']", "in/.env": "F=b.yaml",
			"in/ok.yaml": service, "in/b.yaml": nested}, deep},
		"own anchor": {files{main: "services: &a {b: *a}"}, deep},
		"aliases":    {files{main: "x-0: &a0 1\n" + numbered(30, "x-THIS: &aTHIS [*aLAST, *aLAST]") + service}, entries},
		"merge keys": {files{main: "x-0: &a0 {a: 1}\n" + numbered(30, "x-THIS: &aTHIS {<<: [*aLAST, *aLAST]}") + service},
			entries + ", because each merge key (<<)"},
		"extends": {files{main: "services:\n  a: {image: a, dns: [" + r("a,", 1000) + "]}\n" + numbered(300, "  sTHIS: {extends: a}")}, entries},
		"ports":   {files{main: "services:\n" + numbered(300, "  sTHIS: {image: a, ports: ['1-1000']}")}, entries},
		"keys":    {files{main: "x-k:\n" + numbered(10_001, "  kTHIS: 1") + service}, "has more than 10000 keys in one mapping"},
		"symbols": {files{main: "x-k: [" + r("1,", 600_000) + "]"}, "has more than 300000 of YAML's symbols"},
		"size":    {files{main: r(" ", 4<<20+1)}, "is larger than 4 MiB"},

		"includes":  {ladder, "has more than 1000 YAML documents and included files"},
		"documents": {files{main: r("---\n"+service, 2000)}, "has more than 1000 YAML documents"},

		".env":            {files{main: service, ".env": growing}, ".env: at a use of A6, the project " + text},
		"env_file":        {files{main: "services: {a: {image: a, env_file: e}}", "e": growing}, "e: at a use of A6, the project " + text},
		"label_file":      {files{main: "services: {a: {image: a, label_file: e}}", "e": growing}, text},
		"included .env":   {files{main: "include: [in/a.yaml]", "in/a.yaml": service, "in/.env": growing}, text},
		"included file":   {files{main: "include: [{path: a.yaml, env_file: e}]", "a.yaml": service, "e": growing}, text},
		"shared env_file": {files{main: "services:\n" + numbered(40, "  sTHIS: {image: a, env_file: e}"), "e": big}, text},
		"interpolation":   {files{main: service + "x-a: " + r("$BIG${BIG}", 20), ".env": big}, "compose.yaml:2:6: " + text},
		"passed on":       {files{main: "services:\n" + numbered(40, "  sTHIS: {image: a, environment: [BIG]}"), ".env": big}, text},
		"defaults":        {files{main: service + "x-a: " + r("${A:-x}", 501)}, "has more than 500 variables with a default in one line"},
		"defaults in env": {files{main: service, ".env": "B=" + r("${A:-", 501) + r("}", 501)}, "has more than 500 variables with a default"},
		"lines in env":    {files{main: service, ".env": r("A=1\n", 100_001)}, "has more than 100000 lines and uses of variables"},
		"configs": {files{main: service + "configs:\n" + numbered(33, "  cTHIS: {file: c}"), "c": r("x", 4<<20)},
			"the configs and secrets are together larger than 128 MiB"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := load(t, folder(t, c.files), compose.Options{})
			require.ErrorContains(t, err, c.want)
		})
	}
}

func TestALargeProjectIsWithinTheLimits(t *testing.T) {
	dir := folder(t, map[string]string{
		"compose.yaml": "x-env: &env\n" + numbered(20, "  VTHIS: ${ETHIS:-none}") + "services:\n" +
			numbered(200, "  sTHIS: {extends: {file: base.yaml, service: b}, environment: {<<: *env}, env_file: .env}"),
		"base.yaml": "services: {b: {image: b}}",
		".env":      "E0=x\n" + numbered(20, "ETHIS=${ELAST}x"),
	})
	loaded, err := load(t, dir, compose.Options{})
	require.NoError(t, err)
	require.Equal(t, "xxx", *loaded.Project.Services["s200"].Environment["V2"])
}

func TestALadderOfDependenciesIsLoaded(t *testing.T) {
	text := "services:\n  s0: {image: a}\n  s1: {image: a}\n"
	for i := 2; i < 100; i++ { // more than 10^20 paths
		text += fmt.Sprintf("  s%d: {image: a, depends_on: [s%d], links: [s%d]}\n", i, i-1, i-2)
	}
	loaded, err := load(t, folder(t, map[string]string{"compose.yaml": text}), compose.Options{})
	require.NoError(t, err)
	require.Equal(t, types.DependsOnConfig{
		"s98": {Condition: types.ServiceConditionStarted, Required: true},
		"s97": {Condition: types.ServiceConditionStarted, Required: true, Restart: true},
	}, loaded.Project.Services["s99"].DependsOn)

	text += "  y: {image: a, depends_on: [s99, z]}\n  z: {image: a, depends_on: [y]}\n"
	_, err = load(t, folder(t, map[string]string{"compose.yaml": text}), compose.Options{})
	require.ErrorContains(t, err, "compose.yaml:102:3: dependency cycle detected: y -> z -> y")
}

func TestDependenciesAreThoseOfComposeGo(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	outcomes := map[string]int{}
	for range 60 {
		text := "services:\n  f: {image: a, profiles: [unused], depends_on: [a]}\n"
		for _, name := range "abcde" {
			text += fmt.Sprintf("  %c:\n    image: a\n    depends_on: {", name)
			for _, other := range "abcdefg" { // f is not active, and g does not exist
				// If a service depends on itself and on an inactive one, compose-go's result depends on the order of a map.
				skip := other == name && name != 'e' || other == 'f' && name == 'e' || other == 'g' && name != 'a'
				if random.IntN(7) == 0 && !skip {
					text += fmt.Sprintf("%c: {condition: service_healthy, required: %t, x-why: z}, ", other, other != 'f' && random.IntN(2) == 0)
				}
			}
			text += "}\n"
		}
		want, wantErr := loader.LoadWithContext(t.Context(),
			types.ConfigDetails{ConfigFiles: []types.ConfigFile{{Filename: "compose.yaml", Content: []byte(text)}}},
			func(o *loader.Options) { o.SetProjectName("p", true) })
		got, err := load(t, folder(t, map[string]string{"compose.yaml": text}), compose.Options{})
		if wantErr != nil {
			require.ErrorContains(t, err, wantErr.Error(), text)
			outcomes[strings.Fields(wantErr.Error())[0]]++
			continue
		}
		require.NoError(t, err, text)
		outcomes["loaded"]++
		for name, service := range want.AllServices() {
			require.Equal(t, service.DependsOn, got.Project.AllServices()[name].DependsOn, text)
		}
	}
	require.Len(t, outcomes, 3, "projects that load, have a cycle, or depend on an unknown service")
}

func TestANoBreakSpaceInAComposeFileIsNamed(t *testing.T) {
	for _, text := range []string{
		"services:\n  a:\n    image:\u00a0a\n    user: b\n",
		"services:\n  a:\n    image:\u00a0a\n",
		"services:\n\u00a0\u00a0a:\n    image: a\n",
		"services:\n  a:\n    image: a\n    environment:\n      A:\u00a0b\n",
		"services:\n  a:\n    image: a\n    ports:\n      -\u00a080:80\n",
	} {
		_, err := load(t, folder(t, map[string]string{"compose.yaml": text}), compose.Options{})
		require.ErrorContains(t, err, "a no-break space (U+00A0) in column", "%q", text)
	}
	// Docker Compose accepts this, with the space in the name of the image.
	loaded, err := load(t, folder(t, map[string]string{"compose.yaml": "services:\n  a:\n    image: a\u00a0\n    command: a\u00a0b\n"}), compose.Options{})
	require.NoError(t, err)
	require.Len(t, loaded.Notes, 1)
	require.Contains(t, loaded.Notes[0], "compose.yaml:3: there is a no-break space (U+00A0) in column 13")
}

func TestAFileWithVariablesNeedsLineFeeds(t *testing.T) {
	for _, name := range []string{".env", "vars"} {
		with := func(ending string) (*compose.Loaded, error) {
			return load(t, folder(t, map[string]string{
				"compose.yaml": "services: {a: {image: a, env_file: " + name + "}}",
				name:           "A=hello world" + ending + "PORT=6379" + ending,
			}), compose.Options{})
		}

		_, err := with("\r")
		require.ErrorContains(t, err, name+" has a carriage return without a line feed")

		loaded, err := with("\r\n")
		require.NoError(t, err)
		require.Equal(t, "hello world", *loaded.Project.Services["a"].Environment["A"])
	}
}
