package perform

import (
	"os"
	"testing"

	"github.com/ddsctl/ddsctl/internal/base/system/usertest"
)

func TestMain(m *testing.M) { os.Exit(usertest.Run(m)) }
