package plan

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const inPods = `
services:
  app: {image: app}
  side: {image: side, network_mode: "service:app"}
  db: {image: db}
  seed: {image: seed}
  proxy: {image: proxy, depends_on: {db: {condition: service_healthy}, seed: {condition: service_started}}}
`

func asPods(s *Spec) { s.Pods = true }

func TestAPodStartsWhenItIsComplete(t *testing.T) {
	p := newWorld().up(t, inPods, asPods)
	require.Contains(t, p.before("start container lab-app-1"), "create container lab-side-1")
	var kept []string
	for _, step := range p.Steps {
		if step.Kind == CreateContainer && step.Container.KeepsAddress {
			kept = append(kept, step.Service)
		}
	}
	require.ElementsMatch(t, []string{"app", "db"}, kept)
}

func TestAPodIsReplacedIfItsContainersChange(t *testing.T) {
	for name, change := range map[string][2]string{
		"one changes":    {"image: side", "image: other"},
		"one leaves":     {`, network_mode: "service:app"`, ""},
		"one is removed": {"  side:", "# side:"},
		"one joins":      {"image: seed", `image: seed, pid: "service:app"`},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld()
			w.up(t, inPods, asPods)
			changed := strings.Replace(inPods, change[0], change[1], 1)
			steps := w.up(t, changed, asPods).String()
			require.Contains(t, steps, "create container lab-app-1 (the containers of its Pod changed)")
			require.NotContains(t, steps, "create container lab-db-1")
			require.True(t, w.up(t, changed, asPods).Empty())
		})
	}
}

func TestAJobCannotShareAPod(t *testing.T) {
	job := strings.Replace(inPods, "seed: {condition: service_started}", "side: {condition: service_completed_successfully}", 1)
	_, err := Make(want(t, job, asPods), newWorld().state(), Options{})
	require.ErrorContains(t, err, "one of them must end")
}
