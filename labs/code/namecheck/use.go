// Package namecheck finds the names of nodes, services and workloads in labs, scenarios and incidents, and checks that
// the lab has them.
//
// The tag `names:"KIND"` marks a field that contains such names. With `names:"KIND,strict"`, a wrong name keeps a lab
// from loading. Do not add strict to a released key, because labs that load today must keep loading.
package namecheck

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/strict"
)

// Kind is the language of a field.
type Kind string

// The kinds of fields.
const (
	Node        Kind = "node"
	Service     Kind = "service"
	Target      Kind = "target" // a node or a service
	Caller      Kind = "caller" // a service, the client or the host
	Workload    Kind = "workload"
	Address     Kind = "address" // a URL such as redis://proxy:6379
	Link        Kind = "link"    // the target of a fault, such as proxy->redis-*
	Fault       Kind = "fault"   // the arguments of `ddsctl fault inject`
	Expectation Kind = "expectation"
	Condition   Kind = "condition"
	Value       Kind = "value" // an expectation without its comparison
	Series      Kind = "series"
)

// Use is a value in a field with the tag: a text, which can be empty, an item of a list, or a key of a map.
type Use struct {
	Path   string // such as experiments[0].steps[1].inject
	Kind   Kind
	Strict bool
	Text   string
	Words  []string // of a Fault, instead of Text
}

// In returns all uses in a value, at any depth. at is the path of the value in its file.
func In(at string, value any) []Use { return collect(Use{Path: at}, reflect.ValueOf(value)) }

func collect(u Use, v reflect.Value) (all []Use) {
	at := u.Path
	switch v.Kind() {
	case reflect.Pointer:
		return collect(u, v.Elem())
	case reflect.String:
		if u.Kind != "" {
			u.Text = v.String()
			return []Use{u}
		}
	case reflect.Slice:
		if u.Kind == Fault && !v.IsNil() {
			u.Words = v.Interface().([]string)
			return []Use{u}
		}
		for i := range v.Len() {
			u.Path = fmt.Sprintf("%s[%d]", at, i)
			all = append(all, collect(u, v.Index(i))...)
		}
	case reflect.Map:
		byText := func(a, b reflect.Value) int { return strings.Compare(a.String(), b.String()) }
		for _, key := range slices.SortedFunc(slices.Values(v.MapKeys()), byText) {
			u.Path = strict.Join(at, key.String())
			all = slices.Concat(all, collect(u, key), collect(Use{Path: u.Path}, v.MapIndex(key)))
		}
	case reflect.Struct:
		for field, value := range v.Fields() {
			key, _, _ := strings.Cut(field.Tag.Get("yaml"), ",")
			kind, isStrict := strings.CutSuffix(field.Tag.Get("names"), ",strict")
			if key != "" && key != "-" {
				u = Use{Path: strict.Join(at, key), Kind: Kind(kind), Strict: isStrict}
				all = append(all, collect(u, value)...)
			}
		}
	}
	return all
}
