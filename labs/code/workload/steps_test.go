package workload_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

func parsed(t *testing.T, text string) workload.Spec {
	t.Helper()
	spec := workload.Spec{Target: workload.Targets{"http://web"}}
	require.NoError(t, yaml.UnmarshalWithOptions([]byte(text), &spec, yaml.Strict()), text)
	return spec
}

func TestAnUnknownPlaceholderAndAWrongStepAreErrors(t *testing.T) {
	for text, want := range map[string]string{
		`target: "http://web/items/{id}"`:                                                 "target: has the unknown placeholder {id}",
		`mix: [{path: "/items/{nubmer}"}]`:                                                "did you mean {number}?",
		`mix: [{path: "/items?q={word}"}]`:                                                "mix[0].path: has the unknown placeholder {word}",
		`mix: [{headers: {Authorization: "Bearer {token}"}}]`:                             "headers.Authorization: has the unknown placeholder {token}",
		`mix: [{headers: {Authorization: "Bearer ${token}"}}]`:                            "must be in upper case",
		`mix: [{headers: {Authorization: "Bearer ${TOKEN:-abc}"}}]`:                       "without a default",
		`mix: [{body: '{"a": "{random}"}'}]`:                                              "body: has the unknown placeholder {random}",
		`mix: [{body: '{"a": {random}}'}]`:                                                "{random}",
		`mix: [{body: 'a={random}&b=1'}]`:                                                 "{random}",
		`mix: [{body: '{"a": "order-{uid}"}'}]`:                                           "did you mean {uuid}?",
		`steps: [{body: '{"a": "order-{other}"}'}]`:                                       "{other}",
		`{target: "mysql://db", mix: [{operation: statement, statement: "SELECT {id}"}]}`: "statement: has the unknown placeholder {id}",
		`steps: [{path: "/{id}", capture: {id: json.id}}]`:                                "only the steps after",
		`steps: [{capture: {id: body.id}}]`:                                               "json.PATH, html.NAME,",
		`steps: [{prepare: true}]`:                                                        "for the last step",
		`steps: [{}, {prepare: true}, {}]`:                                                "for the steps before",
		`mix: [{prepare: true}]`:                                                          "only in steps",
		`steps: [{capture: {key: json.id}}]`:                                              "is already a placeholder",
		`steps: [{weight: 2}]`:                                                            "only in a mix",
		`mix: [{capture: {id: json.id}}]`:                                                 "only in steps",
		`{steps: [{}], mix: [{}]}`:                                                        "together with a mix",
		`{target: "redis://a", steps: [{}]}`:                                              "are HTTP requests",
		`target: "http://${HOST}/"`:                                                       "variable in its host",
		`target: "${URL}"`:                                                                "variable in its host",
	} {
		require.ErrorContains(t, parsed(t, text).Validate(), want, text)
	}
}

func TestBracesThatAreNoPlaceholdersStayValid(t *testing.T) {
	for _, text := range []string{
		`mix: [{body: '{"a": {"b": {}}, "c": [{number}], "id": "{uuid}", "price": "${number}"}'}]`,
		`mix: [{body: '{"query": "{hello}"}'}, {body: '{"query": "{users{id} a {values}}"}'}, {body: '{hello}'}, {body: 'query { user {name} }'}]`,
		`mix: [{body: '{"template": "Hello {name}, {{name}}, ${name}", "route": "/users/{id}", "match": "\\p{L}{3}"}'}]`,
		`mix: [{path: "/graphql?query={hello}"}, {path: "/series?match=up{job}"}, {path: "/%7Bid%7D"}]`,
		`mix: [{headers: {X-Filter: '{"a":1}', X-Id: "{3F2504E0-4F89-11D3-9A0C-0305E82C3301}"}}]`,
		`{target: "redis://a", mix: [{operation: command, command: [GET, "{user}:{key}"]}]}`,
		`{target: "postgres://a:${PW}@db/x", mix: [{operation: statement, statement: "SELECT '{a}'::text[], {uuid}"}]}`,
		`{csv: users.csv, mix: [{path: "/{user}"}]}`,
	} {
		require.NoError(t, parsed(t, text).Validate(), text)
	}
}

func TestVariablesAreEscapedForTheirPlaceAndAreNotEncoded(t *testing.T) {
	const secret = `p@ss "w/rd&`
	spec := parsed(t, `{target: "http://ada:${PW}@web/?k=${PW}", mix: [{headers: {X-A: "${PW} $${PW}"}, body: '{"p": "${PW}"}'}]}`)
	_, err := spec.Bind(map[string]string{"PW": ""}, nil)
	require.ErrorIs(t, err, workload.ErrUnset)
	_, err = spec.Bind(map[string]string{"PW": "a\r\nX-B: b"}, nil)
	require.ErrorContains(t, err, "line break")

	spec, err = spec.Bind(map[string]string{"PW": secret, "OTHER": "unused"}, nil)
	require.NoError(t, err)
	require.Equal(t, map[string]string{"PW": secret}, spec.Inputs.Variables)
	expanded, err := spec.Expand()
	require.NoError(t, err)
	target, err := workload.ParseTarget(expanded.Target[0])
	require.NoError(t, err)
	require.Equal(t, secret, target.Password)
	require.Equal(t, "/?k=p%40ss%20%22w%2Frd%26", target.Path)
	require.Equal(t, secret+" ${PW}", expanded.Mix[0].Headers["X-A"])
	require.JSONEq(t, `{"p": "p@ss \"w/rd&"}`, expanded.Mix[0].Body)
	for _, encode := range []func(any) ([]byte, error){json.Marshal, yaml.Marshal} {
		text, err := encode(spec)
		require.NoError(t, err)
		require.NotContains(t, string(text), "p@ss")
	}
	require.Equal(t, spec.Target, spec.Redacted().Target, "a variable is no secret")
}

const withSecrets = `
name: order
target: http://ada:SECRET-1@web/a?page=2&api_key=SECRET-2
mix:
  - path: /b?access_token=SECRET-3&max_tokens=5&key={key}
    headers: {Authorization: "Bearer SECRET-4", Cookie: "sid=SECRET-5; user={number}", Accept: text/plain}
    body: '{"user": "ada", "password": "SECRET-6"}'
  - headers:
      X-Api-Key: SECRET-7
    body: user=ada&password=SECRET-8
`

func TestLiteralSecretsAreMaskedAndTheRestStays(t *testing.T) {
	spec := parsed(t, withSecrets)
	require.Equal(t, parsed(t, workload.Hide(withSecrets)), spec.Redacted(), "a file is masked like its workload")
	for _, safe := range []workload.Spec{spec.Redacted(), spec.WithoutSecrets()} {
		require.NoError(t, safe.Validate())
		text, err := yaml.Marshal(safe)
		require.NoError(t, err)
		require.NotContains(t, string(text), "SECRET")
		for _, stays := range []string{"page=2", "max_tokens=5&key={key}", "Bearer ", "user={number}", "text/plain", "user=ada"} {
			require.Contains(t, string(text), stays)
		}
	}
	require.Equal(t, "Bearer ${ORDER_AUTHORIZATION}", spec.WithoutSecrets().Mix[0].Headers["Authorization"])
	require.Len(t, spec.WithoutSecrets().Variables(), 8)
	require.Equal(t, parsed(t, withSecrets), spec, "the original is unchanged")
	require.NotContains(t, spec.Mix[0].Label(), "SECRET")
}

func TestSecretsAreHiddenInWhatAServerSays(t *testing.T) {
	spec, err := parsed(t, `mix: [{headers: {X-A: "${A}", Authorization: Bearer literal-1}}]`).Bind(map[string]string{"A": "0123456789abcdef"}, nil)
	require.NoError(t, err)
	require.Equal(t, "got xxxxx and xxxxx, cut at `xxxxx`, fencing token=34",
		workload.Hide("got 0123456789abcdef and literal-1, cut at `0123456789ab`, fencing token=34", spec))
}

func TestACSVFileMustBeValidAndInItsFolder(t *testing.T) {
	outside, dir := t.TempDir(), t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(outside, "private.csv"), []byte("user\nada\n"), 0o600))
	spec := parsed(t, `{csv: users.csv, mix: [{path: "/{user}"}]}`)
	for text, want := range map[string]string{
		"\ufeffuser\r\nada\r\n": "", "": "at least one row", "user\n": "at least one row", "name\nada\n": "unknown placeholder {user}",
		"user,b\nada\n": "line 2", "user;b\nada;1\n": "", "user,user\nada,1\n": "rename the column",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "users.csv"), []byte(text), 0o600))
		if _, err := spec.Bind(nil, workload.Folder(dir)); want == "" {
			require.NoError(t, err)
		} else {
			require.ErrorContains(t, err, want, text)
		}
	}
	names := []string{filepath.Join(outside, "private.csv"), filepath.Join("..", filepath.Base(outside), "private.csv")}
	if ostest.TrySymlink(t, names[0], filepath.Join(dir, "link.csv")) {
		names = append(names, "link.csv")
	}
	for _, spec.CSV = range names {
		_, err := spec.Bind(nil, workload.Folder(dir))
		require.Error(t, err, spec.CSV)
	}
}
