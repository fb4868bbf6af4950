package cli

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestHabitsThatAskForTheDefaultAreAccepted(t *testing.T) {
	for line, accepted := range map[string]bool{
		"lab up -d shop": true, "lab up --wait shop": true, "lab down -v shop": true, "lab exec -it web -- sh": true,
		"-v": true, "lab up --wait=false shop": false, "lab down -v --keep-volumes shop": false,
	} {
		assert.Equal(t, accepted, parses(strings.Fields(line)), line)
	}
}

func TestCompareNamesTheCommandForDesignsFirst(t *testing.T) {
	var said strings.Builder
	assert.Equal(t, 2, Run(t.Context(), []string{"compare"}, nil, io.Discard, &said))
	assert.Regexp(t, "(?s)`ddsctl experiment` compares designs.*`ddsctl traffic compare`", said.String())
}

func TestASuggestionKeepsEveryWordAndParses(t *testing.T) {
	for line, want := range map[string]string{
		"down shop --keep-volumes":              "lab down shop --keep-volumes",
		"--no-color down --dry-run shop":        "lab down --no-color --dry-run shop",
		"down shop --rmi all":                   "lab down --help",
		"stop shop":                             "lab down --keep-volumes shop",
		"logs -f web":                           "lab logs -f web",
		"exec web -- ls -l":                     "lab exec web -- ls -l",
		"apply -f compose.yaml":                 "lab apply -f compose.yaml",
		"fault rm --all":                        "fault heal --all",
		"create lab shop":                       "lab up shop",
		"delete lab shop":                       "lab down shop",
		"describe lab shop":                     "lab show shop",
		"lab config shop":                       "lab export shop",
		"fault add latency web --delay 100ms":   "fault inject delay web --delay 100ms",
		"chaos":                                 "fault",
		"search kafka":                          "lab list kafka",
		"sharded-redis":                         "lab up sharded-redis",
		"lab ls --format=json":                  "lab ls --output=json",
		"fault inject kill web --duration 10s":  "fault inject kill web --for 10s",
		"traffic set --rps 100":                 "traffic set --rate 100",
		"fault inject kill web --duration soon": "",
	} {
		var said strings.Builder
		assert.Equal(t, 2, Run(t.Context(), strings.Fields(line), nil, io.Discard, &said), line)
		if want == "" {
			assert.NotContains(t, said.String(), "did you mean", line)
		} else {
			assert.Contains(t, said.String(), "did you mean `ddsctl "+want+"`", line)
		}
	}
}
