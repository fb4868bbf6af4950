package design

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

func openBrief(t *testing.T, name string) *Brief {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()
	b, err := Open(t.Context(), name)
	require.NoError(t, err)
	return b
}

func readText(t *testing.T, b *Brief, text string) (design, error) {
	dir := t.TempDir()
	require.NoError(t, workbench.Create(filepath.Join(dir, "compose.yaml"), []byte(text)))
	return b.read(t.Context(), compose.Input{Dir: dir})
}

func TestADesignCannotChangeTheBrief(t *testing.T) {
	b := openBrief(t, "shop")
	const shop = "front: {image: ddsctl/shop, "
	for services, want := range map[string]string{
		"front: {image: ddsctl/python}":                                         "is not a part of this brief",
		"web: {image: ddsctl/shop}":                                             "no way in",
		"tester: {image: ddsctl/nginx}":                                         "reserved",
		"wire: {image: ddsctl/nginx}":                                           "reserved",
		"front.x: {image: ddsctl/nginx}":                                        "at most 30 of",
		shop + "environment: {CAPACITY: 999}}":                                  "no setting CAPACITY",
		shop + "command: [database]}":                                           "cannot set command",
		shop + "entrypoint: [sh]}":                                              "cannot set entrypoint",
		shop + "configs: [c]}":                                                  "cannot set configs",
		shop + "volumes: ['./:/brief']}":                                        "cannot set volumes",
		shop + "restart: always}":                                               "cannot set restart",
		shop + "privileged: true}":                                              "privileged",
		shop + "scale: 0}":                                                      "0 replicas",
		shop + "healthcheck: {test: [CMD, env]}}":                               "cannot set healthcheck",
		shop + "networks: {default: {aliases: [tester]}}}":                      "cannot set networks.default.aliases",
		shop + "deploy: {resources: {limits: {memory: 1g}}}}":                   "cannot set deploy.resources",
		shop + "scale: 2}, front-1: {image: ddsctl/shop}":                       "both a service and a replica",
		"front: {image: ddsctl/nginx, configs: [{source: c, target: /bin/sh}]}": "cannot replace /bin/sh",
	} {
		_, err := readText(t, b, "configs: {c: {content: x}}\nservices: {"+services+"}")
		require.ErrorContains(t, err, want, services)
	}
}

func TestADesignRunsAsCopiesOfTheTemplates(t *testing.T) {
	b := openBrief(t, "shop")
	t.Setenv("PRIVATE", "secret")
	d, err := readText(t, b, `
configs: {checks: {content: "server shop:8080;"}}
services:
  front: {image: ddsctl/nginx, configs: [{source: checks, target: /etc/nginx/conf.d/default.conf}]}
  shop: {image: ddsctl/shop, scale: 3, environment: {DATABASES: "redis${PRIVATE}"}}
  redis: {image: ddsctl/database, deploy: {replicas: 2}}
`)
	require.NoError(t, err)
	require.Equal(t, 2+3*2+2*5, d.cost())
	d.addTo(b.Lab)
	services := b.Project.Services
	require.Equal(t, "redis", *services["shop"].Environment["DATABASES"])
	require.Equal(t, "30", *services["redis"].Environment["CAPACITY"])
	require.Equal(t, *services["tester"].Environment["BRIEF_KEY"], *services["shop"].Environment["BRIEF_KEY"])
	require.NotContains(t, services["front"].Environment, "BRIEF_KEY")
	require.Contains(t, services["front"].DependsOn, "shop")
	file := services["tester"].Configs[len(services["tester"].Configs)-1]
	require.Equal(t, "/design/nginx/front", file.Target)
	require.Equal(t, "server shop:8080;", string(b.Contents[plan.ConfigKey(file.Source)]))
	require.Contains(t, string(b.Contents[plan.ConfigKey("checks")]), "class Customers")
}

func TestEveryBriefIsComplete(t *testing.T) {
	require.NotEmpty(t, labs.Briefs())
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, slug := range labs.Briefs() {
		b := openBrief(t, slug)
		for _, lab := range b.Labs() {
			require.True(t, slices.ContainsFunc(catalogue, func(e labs.Entry) bool { return e.Slug == lab }), lab)
		}
		for name, s := range b.Project.AllServices() {
			require.True(t, s.MemLimit > 0 && (maxNodes+1)*s.MemLimit < 2<<30, name)
		}
		references, err := b.references(t.Context())
		require.NoError(t, err)
		require.GreaterOrEqual(t, len(references), 2)
		outcomes := map[expect.Verdict]bool{}
		for _, c := range references {
			require.LessOrEqual(t, c.Cost, b.Format.Design.Budget, c.Name)
			require.True(t, c.Result.Passed && c.Result.Cost == c.Cost, "record %s of %s again", figuresFile, c.Name)
			for _, round := range b.Rounds() {
				for _, objective := range round.Checks() {
					require.NotEqual(t, "not measured", c.Measured(round.ID, objective.Text).Detail, c.Name)
				}
			}
			outcomes[c.Result.Rounds[b.originalRounds()].Verdict] = true
		}
		require.Equal(t, map[expect.Verdict]bool{expect.Holds: true, expect.Fails: true}, outcomes,
			"the changed requirement of %s must decide between its references", slug)
		known, err := b.Examples()
		require.NoError(t, err)
		require.GreaterOrEqual(t, len(known.Wrong), 4)
		for _, e := range slices.Concat(known.Right, known.Wrong) {
			require.NoError(t, b.Write(e, t.TempDir()))
		}
		_, err = b.File("solution/" + examplesFile)
		require.ErrorContains(t, err, "reference design")
	}
}

func TestAWrongDesignMustFailForItsReason(t *testing.T) {
	for o, want := range map[Objective]expect.Verdict{
		{Text: "cost", Verdict: expect.Fails}:   expect.Holds,
		{Text: "speed", Verdict: expect.Fails}:  expect.Fails,
		{Text: "cost", Verdict: expect.Holds}:   expect.Fails,
		{Text: "cost", Verdict: expect.Unknown}: expect.Unknown,
	} {
		got, _ := Example{Fails: "cost"}.Judge(Result{Rounds: []Round{{Objectives: []Objective{o}}}})
		require.Equal(t, want, got, o)
	}
}
