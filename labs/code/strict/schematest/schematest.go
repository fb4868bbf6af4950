// Package schematest compares a format's JSON Schema with the Go types that it is generated from. Tests of formats use
// it.
package schematest

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/invopop/jsonschema"
	validator "github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v4"
)

// module is the prefix of all package paths.
const module = "github.com/ddsctl/ddsctl/"

// commentsFile is the file with the comments of a format's types.
const commentsFile = "comments.json"

// Walk visits every struct type that a document of the given type contains, each once.
func Walk(root reflect.Type, visit func(reflect.Type)) {
	seen := map[reflect.Type]bool{}
	var walk func(reflect.Type)
	walk = func(t reflect.Type) {
		switch t.Kind() {
		case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
			walk(t.Elem())
		case reflect.Struct:
			if seen[t] {
				return
			}
			seen[t] = true
			visit(t)
			for field := range t.Fields() {
				if field.IsExported() && field.Tag.Get("yaml") != "-" {
					walk(field.Type)
				}
			}
		}
	}
	walk(root)
}

// Comments fails if comments.json in the test's package differs from the doc comments of the types, which it reads from
// the module's folders. If update is set, it rewrites the file. up is the number of folders from the package to the
// module's root.
func Comments(t *testing.T, root reflect.Type, up string, folders []string, update bool) {
	t.Helper()
	here, err := os.Getwd()
	require.NoError(t, err)
	r := jsonschema.Reflector{}
	for _, folder := range folders {
		t.Chdir(filepath.Join(here, up, folder)) // comments are found by their path from here
		require.NoError(t, r.AddGoComments(module+folder, "."))
	}
	t.Chdir(here)
	used := map[string]string{}
	Walk(root, func(typ reflect.Type) {
		name := typ.PkgPath() + "." + typ.Name()
		for key, text := range r.CommentMap {
			if key == name || strings.HasPrefix(key, name+".") {
				used[key] = text
			}
		}
	})
	var want bytes.Buffer
	encoder := json.NewEncoder(&want)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	require.NoError(t, encoder.Encode(used))
	if update {
		require.NoError(t, os.WriteFile(commentsFile, want.Bytes(), 0o644))
	}
	have, err := os.ReadFile(commentsFile)
	require.NoError(t, err)
	require.Equal(t, want.String(), string(have), "run this test with -update")
}

// Validate validates a YAML document against the schema with the given id.
func Validate(t testing.TB, schema []byte, id, document string) error {
	t.Helper()
	parsed, err := validator.UnmarshalJSON(bytes.NewReader(schema))
	require.NoError(t, err)
	compiler := validator.NewCompiler()
	require.NoError(t, compiler.AddResource(id, parsed))
	compiled, err := compiler.Compile(id)
	require.NoError(t, err)
	var content any // not goccy/go-yaml, which reads the alias of a nested anchor as null
	require.NoError(t, yaml.Unmarshal([]byte(document), &content))
	asJSON, err := json.Marshal(content)
	require.NoError(t, err)
	value, err := validator.UnmarshalJSON(bytes.NewReader(asJSON))
	require.NoError(t, err)
	return compiled.Validate(value)
}
