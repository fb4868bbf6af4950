package format

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// eachField visits the fields of the format below a type, and goes into those for which visit returns true.
func eachField(of reflect.Type, visit func(name, key string, f reflect.StructField) bool) {
	switch of.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		eachField(of.Elem(), visit)
	case reflect.Struct:
		for _, f := range reflect.VisibleFields(of) {
			key, _, _ := strings.Cut(f.Tag.Get("yaml"), ",")
			if key != "" && key != "-" && visit(of.Name()+"."+f.Name, key, f) {
				eachField(f.Type, visit)
			}
		}
	}
}

func TestEachTextForPeopleIsMarkedAsWording(t *testing.T) {
	eachField(reflect.TypeFor[Lab](), func(name, key string, f reflect.StructField) bool {
		if f.Tag.Get("wording") != "" || key == "views" { // a recording only depends on the commands of views
			return false
		}

		isText := slices.Contains([]string{"title", "text", "label", "about", "figure", "why"}, key) ||
			strings.Contains(f.Tag.Get("jsonschema"), "maxLength")
		assert.False(t, isText, `%s is only read by people: give it the tag wording:"true"`, name)
		return true
	})
}

func TestEachKeyThatTakesNamesIsMarked(t *testing.T) {
	keys := []string{"node", "nodes", "service", "workload", "target", "inject", "value", "expect", "until", "when"}
	eachField(reflect.TypeFor[Lab](), func(name, key string, f reflect.StructField) bool {
		if slices.Contains(keys, key) {
			assert.NotEmpty(t, f.Tag.Get("names"), `give %s a tag such as names:"value": see package namecheck`, name)
		}
		return true
	})
}
