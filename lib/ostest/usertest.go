package ostest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/adrg/xdg"
)

// This file keeps tests apart from the files and settings of the user who runs them.
//
//	func TestMain(m *testing.M) { os.Exit(ostest.RunIsolated(m)) }

// setting matches the variables with which users change what ddsctl does. Those that lead to an engine stay.
var setting = regexp.MustCompile(`^(DDSCTL_(LAB|HOST|RUNTIME|REGISTRY|OWNER|SANDBOX|CLASS_LINK|ETCD_PASSWORD)|` +
	`COMPOSE_\w+|EDITOR|VISUAL|PAGER|NO_COLOR|CLICOLOR\w*|COLORTERM|COLUMNS|LINES)$`)

// RunIsolated runs a package's tests as a user who has no settings, and has never run ddsctl. It returns their exit
// code. Caches are shared with the real user.
func RunIsolated(m interface{ Run() int }) int {
	home, err := os.MkdirTemp("", "ddsctl-user-")
	if err == nil {
		defer os.RemoveAll(home)
		err = becomeNewUser(home)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "prepare a home for the tests:", err)
		return 1
	}

	return m.Run()
}

func becomeNewUser(home string) error {
	errs := []error{
		os.Setenv("XDG_STATE_HOME", filepath.Join(home, "state")),
		os.Setenv("XDG_DATA_HOME", filepath.Join(home, "data")),
	}
	for _, variable := range os.Environ() {
		if name, _, _ := strings.Cut(variable, "="); setting.MatchString(name) {
			errs = append(errs, os.Unsetenv(name))
		}
	}

	xdg.Reload()
	return errors.Join(errs...)
}
