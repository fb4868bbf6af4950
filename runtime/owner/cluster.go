package owner

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Variable is the environment variable that sets the user's owner name in clusters.
const Variable = "DDSCTL_OWNER"

// Lengths of an owner name, and of the two parts of a generated one. The name is part of a namespace's name.
const (
	maxNameLength  = 30
	maxLoginLength = 12
	randomLength   = 8
)

var (
	validName  = lazyre.New(`^[a-z0-9]+(-[a-z0-9]+)*$`)
	notInLogin = lazyre.New(`[^a-z0-9]`)
)

// InCluster returns the name under which the user owns labs in Kubernetes clusters, such as ada-k7f2m4qx.
//
// No existing name tells the users of a cluster apart. Their computers may have the same user IDs, login names and
// host names, and they may share a kubeconfig. So unless Variable is set, the name has a random part. The first call
// stores it in the state folder.
func InCluster() (string, error) {
	if name := os.Getenv(Variable); name != "" {
		return checked(name, Variable)
	}

	me := Current()
	file := filepath.Join(xdg.StateHome, "ddsctl", "cluster-owner-"+me.ID) // the callers of sudo share root's folder
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		if err = storeOnce(file, me.newName()); err == nil {
			text, err = os.ReadFile(file)
		}
	}
	if err != nil {
		return "", hint.Wrap(fmt.Errorf("keep the owner name of your labs in clusters: %w", err),
			"set XDG_STATE_HOME to a writable folder, or set %s to a name that nobody else uses", Variable)
	}

	return checked(strings.TrimSpace(string(text)), file)
}

// checked returns a valid owner name, or an error that names its source.
func checked(name, source string) (string, error) {
	if !validName.MatchString(name) || len(name) > maxNameLength {
		return "", hint.Wrap(fmt.Errorf("%s: %q is not a valid owner name", source, name),
			"use up to %d lower-case letters and digits, with single hyphens between them", maxNameLength)
	}

	return name, nil
}

// newName returns an owner name that begins with the login name, so that people can tell whose it is.
func (u User) newName() string {
	login := u.Name[strings.LastIndex(u.Name, `\`)+1:] // Windows puts the domain first
	login = notInLogin.ReplaceAllString(strings.ToLower(login), "")
	name := login[:min(len(login), maxLoginLength)] + "-" + strings.ToLower(rand.Text()[:randomLength])

	return strings.TrimPrefix(name, "-")
}

// storeOnce creates a file with a name. If several processes do so at once, the name of the first one stays.
func storeOnce(file, name string) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}

	draft := file + "." + name
	if err := atomicfile.Put(draft, 0o644, []byte(name+"\n")); err != nil {
		return err
	}
	err := os.Link(draft, file)
	if errors.Is(err, fs.ErrExist) {
		err = nil
	}

	return errors.Join(err, os.Remove(draft))
}
