package calls

import (
	"bytes"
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

	"github.com/ddsctl/ddsctl/runtime/telemetry"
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
	Fault         string
	Again         []string
	UserAgain     string `yaml:"user_again"`
}

// parse returns the server and the operation of a call, and what the wire sees of its suffixes.
func (a sampleApp) parse(call, order string) (server, operation string, edit func(*telemetry.Exchange)) {
	call, result, _ := strings.Cut(call, " => ")
	call, idempotent := strings.CutSuffix(call, " idempotent")
	operation, key, hasKey := strings.Cut(call, " key=")
	server = map[string]string{"": "db", "postgresql": "db", "mysql": "mysql"}[a.Database]
	if first, rest, _ := strings.Cut(operation, " "); first == strings.ToLower(first) {
		server, operation = first, rest
	}
	return server, operation, func(e *telemetry.Exchange) {
		e.Write = telemetry.WriteEffect{Idempotent: idempotent, NoRows: result == "0 rows"}
		if hasKey {
			e.Write.Key = order + key
		}
		if result == "rejected" {
			e.Status = "409"
		}
	}
}

func (a sampleApp) call(p *process, call string) error {
	server, operation, edit := a.parse(call, p.order)
	return p.exchange(p.api, server, operation, nothing, p.dead, edit)
}

func (a sampleApp) shop() *shop {
	s := newShop(func(p *process) error {
		responses := a.Before
		if p.add("faulted", 0) > 0 && a.After != nil {
			responses = a.After
		}
		n := p.add("users", 1)
		response := responses[(n-1)%len(responses)]
		calls := a.Calls
		if p.again {
			response = cmp.Or(a.UserAgain, response)
		}
		if p.again && a.Again != nil {
			calls = a.Again
		}
		for _, statement := range calls {
			if a.call(p, statement) == nil {
				continue
			}
			p.set("faulted", 1)
			for _, reaction := range a.Then {
				_ = a.call(p, reaction)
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
	manual, err := os.ReadFile("../../../docs/explore-calls.md")
	require.NoError(t, err)
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		var apps []sampleApp
		// A case that is merged from another one repeats its keys.
		require.NoError(t, yaml.UnmarshalWithOptions(text, &apps, yaml.Strict(), yaml.AllowDuplicateMapKey()))
		for _, app := range apps {
			bubble(t, app.Name, func(t *testing.T) {
				server, operation, _ := app.parse(app.Fails, "")
				only := fmt.Sprintf("%s %s %s #1", cmp.Or(app.Fault, "error"), server, operation)
				r, err := Run(t.Context(), app.shop(), onlyURL(only))
				said := strings.Join(append(texts(r), r.Notes()...), "\n")
				if app.Limit != "" {
					assert.NotEqual(t, app.Wrong, said != "" || err != nil, "the limit is gone")
					assert.True(t, bytes.Contains(manual, []byte(app.Limit)), "the manual lacks %q", app.Limit)
					return
				}
				require.NoError(t, err)
				require.Len(t, r.Outcomes, 1)
				assert.Equal(t, app.Wrong, said != "", said)
				assert.Contains(t, said, app.Says)
				if !app.Wrong {
					assert.Equal(t, expect.Holds, r.Outcomes[0].Verdict, r.Outcomes[0].Why)
				}
			})
		}
	}
}
