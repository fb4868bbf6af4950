package output

import (
	"encoding"
	"encoding/json"
	"reflect"
	"strings"
)

// This file makes JSON show an empty list as [], where encoding/json would write null.

// FillEmptyLists returns a copy of data in which each nil slice that JSON would show is an empty one. It leaves bytes
// alone, and values that encode themselves.
func FillEmptyLists(data any) any {
	fill(reflect.ValueOf(&data).Elem())
	return data
}

// fill changes an addressable value. It first copies whatever that value shares with others.
func fill(v reflect.Value) {
	if v.Kind() == reflect.Struct && !encodesItself(v.Type()) {
		fillFields(v)
		return
	}
	if !v.CanSet() || !mayHoldList(v.Type()) || encodesItself(v.Type()) {
		return
	}

	switch {
	case v.Kind() == reflect.Slice:
		list := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		reflect.Copy(list, v)
		for i := range list.Len() {
			fill(list.Index(i))
		}
		v.Set(list)
	case v.IsNil():
	case v.Kind() == reflect.Map:
		entries := reflect.MakeMapWithSize(v.Type(), v.Len())
		for key, value := range v.Seq2() {
			entries.SetMapIndex(key, filledCopy(value))
		}
		v.Set(entries)
	case v.Kind() == reflect.Pointer:
		v.Set(filledCopy(v.Elem()).Addr())
	default:
		v.Set(filledCopy(v.Elem()))
	}
}

func fillFields(v reflect.Value) {
	for i := range v.NumField() {
		field := v.Type().Field(i)
		tag := field.Tag.Get("json")
		omitted := tag == "-" || (strings.Contains(tag, ",omitzero") && v.Field(i).IsZero())
		if !omitted && (field.IsExported() || field.Anonymous) {
			fill(v.Field(i))
		}
	}
}

func filledCopy(v reflect.Value) reflect.Value {
	own := reflect.New(v.Type()).Elem()
	own.Set(v)
	fill(own)
	return own
}

func mayHoldList(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Slice:
		return t.Elem().Kind() != reflect.Uint8 // JSON has bytes as a string
	case reflect.Map, reflect.Pointer, reflect.Interface:
		return true
	}
	return false
}

func encodesItself(t reflect.Type) bool {
	pointer := reflect.PointerTo(t)
	return pointer.Implements(reflect.TypeFor[json.Marshaler]()) ||
		pointer.Implements(reflect.TypeFor[encoding.TextMarshaler]())
}
