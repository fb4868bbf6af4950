package reconfigure

import (
	"os"
	"testing"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

func TestMain(m *testing.M) { os.Exit(ostest.RunIsolated(m)) }
