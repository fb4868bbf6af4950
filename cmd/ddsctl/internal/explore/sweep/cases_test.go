package sweep

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// sampleApp is an application as data. testdata/cases/README.md describes its keys.
type sampleApp struct {
	Name          string
	Wrong         bool
	Says          string
	Limit         string
	Before, After []string
	RestartHelps  bool `yaml:"restart_helps"`
	Database      string
	Calls         []string
	Fails         string
	Then          []string
	User          string
}

func (a sampleApp) shop() *shop {
	server := map[string]string{"": "db", "postgresql": "db", "mysql": "mysql"}[a.Database]
	s := newShop(func(p *process) error {
		responses := a.Before
		if p.add("faulted", 0) > 0 && a.After != nil {
			responses = a.After
		}
		n := p.add("users", 1)
		response := responses[(n-1)%len(responses)]
		for _, statement := range a.Calls {
			if p.call(server, statement, nothing) == nil {
				continue
			}
			p.set("faulted", 1)
			for _, reaction := range a.Then {
				_ = p.call(server, reaction, nothing)
			}
			response = cmp.Or(a.User, "500")
			break
		}
		status, body, _ := strings.Cut(response, " ")
		_, _ = fmt.Sscan(status, &p.status)
		fill := strings.NewReplacer("<n>", fmt.Sprint(n), "<time>", time.Now().Format(time.TimeOnly), "<text>", prose)
		p.page = fill.Replace(body)
		if p.status >= 400 {
			return errBroken
		}
		return nil
	})
	if a.RestartHelps {
		s.started = func() { s.set("faulted", 0) }
	}
	return s
}

// prose has 600 different words.
var prose = func() (text string) {
	for i := range 600 {
		text += fmt.Sprintf("w%c%c ", 'a'+i/26, 'a'+i%26)
	}
	return text
}()

func TestAWrongApplicationIsNamedAndAHealthyOneIsNot(t *testing.T) {
	files, err := filepath.Glob("testdata/cases/*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		var apps []sampleApp
		// A case that is merged from another one repeats its keys.
		require.NoError(t, yaml.UnmarshalWithOptions(text, &apps, yaml.Strict(), yaml.AllowDuplicateMapKey()))
		for _, app := range apps {
			bubble(t, app.Name, func(t *testing.T) {
				if app.Limit != "" {
					t.Skip("a known limit: ", app.Limit)
				}
				r := sweepOf(t, app.shop(), onlyURL("error "+app.Fails+" #1"))
				require.Len(t, r.Outcomes, 1)
				said := strings.Join(append(texts(r), r.Notes()...), "\n")
				assert.Equal(t, app.Wrong, said != "", said)
				assert.Contains(t, said, app.Says)
				if !app.Wrong {
					assert.Equal(t, expect.Holds, r.Outcomes[0].Verdict, r.Outcomes[0].Why)
				}
			})
		}
	}
}
