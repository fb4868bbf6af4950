// Package yamlerror words the mistakes in a program's YAML configuration for the learner who has edited it.
package yamlerror

import (
	"errors"
	"fmt"
	"reflect"
	"time"

	"github.com/goccy/go-yaml"
)

// In returns an error of the decoder as FILE:LINE: MESSAGE, without the names of Go's types.
func In(file string, err error) error {
	mistake, ok := errors.AsType[yaml.Error](err)
	if !ok || mistake.GetToken() == nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	at, message := mistake.GetToken(), mistake.GetMessage()
	if wrong, ok := errors.AsType[*yaml.TypeError](err); ok {
		message = fmt.Sprintf("write %s instead of %q", expected(wrong.DstType), at.Value)
	}
	return fmt.Errorf("%s:%d: %s", file, at.Position.Line, message)
}

// expected describes the values of a type.
func expected(t reflect.Type) string {
	switch value := reflect.Zero(t); {
	case t == reflect.TypeFor[time.Duration]():
		return "a duration such as 500ms"
	case t.Kind() == reflect.Pointer:
		return expected(t.Elem())
	case t.Kind() == reflect.Bool:
		return "true or false"
	case value.CanInt() || value.CanUint():
		return "a whole number"
	case value.CanFloat():
		return "a number"
	case t.Kind() == reflect.Slice:
		return "a list"
	case t.Kind() == reflect.String:
		return "a text"
	}
	return "keys with values"
}
