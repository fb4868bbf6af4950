// Package lazy compiles regular expressions on first use. In a package-level variable, regexp.MustCompile would slow
// down the start of every command.
package lazy

import (
	"regexp"
	"sync"
	"testing"
)

// Regexp returns a function that returns the compiled pattern. An invalid pattern panics: in a test immediately, and
// otherwise on first use.
func Regexp(pattern string) func() *regexp.Regexp {
	get := sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
	if testing.Testing() {
		get()
	}
	return get
}
