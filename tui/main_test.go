package tui

import (
	"os"
	"testing"
	"time"
)

func TestMain(m *testing.M) {
	time.Local = time.UTC // a live lab shows its events in local time
	os.Exit(m.Run())
}
