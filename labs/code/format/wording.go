package format

import (
	"encoding/json"
	"reflect"
	"strings"
)

// This file removes the parts of a lab's files that only people read, so that changing them keeps recordings and
// measured times valid.
//
// The tag `wording:"true"` marks such a field, with everything below it: a text, or a key that only decides what is
// shown or refused. A field without the tag counts as behaviour, which is the safe side.

// RemoveWording deletes the wording from a tree of maps and lists that was decoded from the YAML or JSON of a type.
func RemoveWording(tree any, of reflect.Type) {
	for of.Kind() == reflect.Pointer {
		of = of.Elem()
	}

	keys, _ := tree.(map[string]any)
	switch of.Kind() {
	case reflect.Slice:
		items, _ := tree.([]any)
		for _, item := range items {
			RemoveWording(item, of.Elem())
		}
	case reflect.Map:
		for _, value := range keys {
			RemoveWording(value, of.Elem())
		}
	case reflect.Struct:
		for _, field := range reflect.VisibleFields(of) {
			key, _, _ := strings.Cut(field.Tag.Get("yaml"), ",")
			if field.Tag.Get("wording") != "" {
				delete(keys, key)
			} else if value, ok := keys[key]; ok {
				RemoveWording(value, field.Type)
			}
		}
	}
}

// OmitWording returns values as JSON without their wording. Their keys must be the same in YAML and JSON.
func OmitWording(values ...any) string {
	trees := make([]any, len(values))
	for i, value := range values {
		if text, err := json.Marshal(value); err == nil && json.Unmarshal(text, &trees[i]) == nil && value != nil {
			RemoveWording(trees[i], reflect.TypeOf(value))
		}
	}

	text, _ := json.Marshal(trees) // they were read from JSON
	return string(text)
}
