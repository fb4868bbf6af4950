// Package property runs property tests with a fixed seed, so that a commit gives the same result every time.
//
// The flag -rapid.seed and the variable RAPID_SEED choose another seed. `make property-search` tries new ones.
package property

import (
	"flag"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

const defaultSeed = "1"

// configure changes rapid's settings, which it offers only as flags. Without a seed, rapid would draw a random one,
// and it would save each failure in the checkout.
var configure = sync.OnceValue(func() error {
	given := map[string]bool{}
	flag.Visit(func(f *flag.Flag) { given[f.Name] = true })

	if !given["rapid.nofailfile"] {
		if err := flag.Set("rapid.nofailfile", "true"); err != nil {
			return err
		}
	}

	if flag.Lookup("rapid.seed").Value.String() != "0" {
		return nil
	}
	return flag.Set("rapid.seed", defaultSeed)
})

// Check fails the test if rapid finds a case in which the property does not hold. It also tries the cases in
// testdata/rapid, where -rapid.nofailfile=false saves a failure.
func Check(t *testing.T, holds func(*rapid.T)) {
	t.Helper()
	require.NoError(t, configure())

	rapid.Check(t, holds) //nolint:forbidigo // the one place that calls it
}
