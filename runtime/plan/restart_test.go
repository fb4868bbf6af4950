package plan

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestARestartTakesWhatIsDependedOnFirst(t *testing.T) {
	const project = `
services:
  seed: {image: seed, restart: "no"}
  db: {image: db, healthcheck: {test: ["CMD", "ok"]}}
  app: {image: app, scale: 2, depends_on: {db: {condition: service_healthy}}}
  sidecar: {image: s, network_mode: "service:app"}
  other: {image: o, labels: {ddsctl.helper: client}}
`
	w := newWorld()
	w.up(t, project)
	before := maps.Clone(w.containers)
	services := map[string]Service{}
	for _, s := range want(t, project).Services {
		services[s.Name] = s
	}
	p := Restart(w.state(), RestartOptions{Services: services})
	require.Equal(t, []string{"stop container lab-app-1 (requested)", "stop container lab-sidecar-1 (requested)", "wait until lab-db-1 is ready"},
		p.before("start container lab-app-1"))
	require.Equal(t,
		[]string{"stop container lab-sidecar-1 (requested)", "start container lab-app-1", "start container lab-app-2"},
		p.before("start container lab-sidecar-1"), "the application may be ready only through its sidecar")
	var waits []string
	for _, step := range p.Steps {
		require.NoError(t, w.do(step))
		if step.Kind == WaitReady {
			waits = append(waits, step.Service)
			require.Equal(t, step.Service == "sidecar", len(step.Joins) == 1)
		}
	}
	require.ElementsMatch(t, []string{"db", "app", "app", "sidecar"}, waits, "nobody knows when the seed is over")
	for _, o := range p.Outcomes {
		require.Equal(t, Restarted, o.Change)
		require.NotEqual(t, "other", o.Service, "a helper is not the lab's own")
	}
	require.Len(t, p.Outcomes, 5)
	require.Len(t, w.containers, len(before), "none is made anew")

	chosen := func(services ...string) []string {
		p := Restart(w.state(), RestartOptions{Only: func(c engine.Container) bool { return slices.Contains(services, c.Service) }})
		var names []string
		for _, o := range p.Outcomes {
			names = append(names, o.Name)
		}
		return names
	}
	require.Equal(t, []string{"lab-db-1"}, chosen("db"))
	require.Equal(t, []string{"lab-app-1", "lab-app-2", "lab-sidecar-1"}, chosen("app"), "and what is in its namespace")
	require.Empty(t, chosen("nothing"))
}

func TestARestartIncludesTheServicesThatAskToFollow(t *testing.T) {
	w := newWorld()
	w.up(t, `
services:
  db: {image: db}
  app: {image: app, depends_on: {db: {condition: service_started, restart: true}}}
  front: {image: front, depends_on: {app: {condition: service_started, restart: true}}}
  report: {image: report, depends_on: [db]}
`)
	restarted := func(service string) (services []string) {
		only := func(c engine.Container) bool { return c.Service == service }
		for _, o := range Restart(w.state(), RestartOptions{Only: only}).Outcomes {
			services = append(services, o.Service)
		}
		return services
	}

	require.Equal(t, []string{"db", "app", "front"}, restarted("db"))
	require.Equal(t, []string{"front"}, restarted("front"))
}
