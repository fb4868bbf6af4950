package strict

import (
	"encoding/json"
	"fmt"
	"path"
	"reflect"
	"strings"

	"github.com/invopop/jsonschema"
)

// selfDescribing is a type that has its own notation in YAML. Schema returns its JSON Schema as text. A method that
// returned the library's type would make every package that uses the type compile the library's generic map again.
type selfDescribing interface {
	Schema() string
}

// Schema returns the JSON Schema for the struct that of points to, in the format that Decode reads. A program does not
// contain its own comments, so the caller passes those that become descriptions, as JSON by type and field. A test of
// the format's package keeps them up to date.
func Schema(of any, id, title string, comments []byte) ([]byte, error) {
	byName := map[string]string{}
	if err := json.Unmarshal(comments, &byName); err != nil {
		return nil, fmt.Errorf("read the comments of %s: %w", title, err)
	}

	name := definition(reflect.TypeOf(of).Elem().PkgPath())
	declared := map[string]string{}
	r := &jsonschema.Reflector{
		FieldNameTag:               "yaml",
		RequiredFromJSONSchemaTags: true,
		ExpandedStruct:             true,
		Namer:                      name,
		LookupComment:              func(t reflect.Type, field string) string { return describe(byName, t, field) },
		Mapper: func(t reflect.Type) *jsonschema.Schema {
			value, ok := reflect.TypeAssert[selfDescribing](reflect.Zero(t))
			if !ok {
				return nil
			}
			declared[name(t)] = value.Schema()
			return &jsonschema.Schema{Ref: "#/$defs/" + name(t)}
		},
	}
	schema := r.Reflect(of)
	schema.ID = jsonschema.ID(id)
	schema.Title = title

	for name, text := range declared {
		schema.Definitions[name] = new(jsonschema.Schema)
		if err := json.Unmarshal([]byte(text), schema.Definitions[name]); err != nil {
			return nil, fmt.Errorf("read the schema of %s in %s: %w", name, title, err)
		}
	}

	text, err := json.MarshalIndent(schema, "", "  ")
	if err != nil {
		return nil, fmt.Errorf("write the schema of %s: %w", title, err)
	}
	return append(text, '\n'), nil
}

// definition returns the name of a type in the schema. Types from other packages have their package's name as a prefix.
func definition(home string) func(reflect.Type) string {
	return func(t reflect.Type) string {
		name := strings.ToLower(t.Name())
		if pkg := t.PkgPath(); pkg != home && pkg != "" {
			return path.Base(pkg) + "-" + name
		}
		return name
	}
}

// describe converts a doc comment into a description. It removes the name at the start, so that `Rate is the new rate`
// becomes `the new rate`.
func describe(byName map[string]string, t reflect.Type, name string) string {
	key := t.PkgPath() + "." + t.Name()
	if name != "" {
		key += "." + name
	}
	text := strings.Join(strings.Fields(byName[key]), " ")
	if name == "" {
		name = t.Name()
	}
	rest, found := strings.CutPrefix(text, name+" ")
	if !found {
		return text
	}
	for _, verb := range []string{"is ", "are "} {
		if without, ok := strings.CutPrefix(rest, verb); ok {
			return without
		}
	}
	return rest
}
