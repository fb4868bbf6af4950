// Package owner records which user has started a lab, so that the users of one engine do not change each other's labs
// by mistake. It is no access control: everyone who may use the engine can remove any container.
package owner

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"os/user"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// label is set on the containers, networks and volumes of a lab, as ID:NAME.
const label = "ddsctl.owner"

// User is an account. The zero value stands for the owner of a lab that records none, which everyone may change.
type User struct {
	ID   string
	Name string // "" if it is unknown
	Root bool   // may change every lab
}

// Current returns the user of this process. With sudo, that is the one who has called it, with the rights of root.
func Current() User {
	u := User{ID: strconv.Itoa(os.Getuid()), Root: os.Getuid() == 0}
	if id := os.Getenv("SUDO_UID"); u.Root && id != "" {
		u.ID, u.Name = id, os.Getenv("SUDO_USER")
	} else if account, err := user.Current(); err == nil {
		u.ID, u.Name = account.Uid, account.Username
	}
	return u
}

// Of returns the owner of a project. One that another tool runs has none until ddsctl is attached to it, even if its
// volumes are left from a lab.
func Of(state engine.State) User {
	if len(state.Containers) > 0 && !state.Ours() && !state.Attached() {
		return User{}
	}

	var value string
	for _, c := range state.Containers {
		value = cmp.Or(value, c.Labels[label])
	}
	for _, n := range state.Networks {
		value = cmp.Or(value, n.Labels[label])
	}
	for _, v := range state.Volumes {
		value = cmp.Or(value, v.Labels[label])
	}
	id, name, _ := strings.Cut(value, ":")
	return User{ID: id, Name: name}
}

// String returns the user's name, or else the ID.
func (u User) String() string { return cmp.Or(u.Name, u.ID) }

// is compares the names too, because the first users of two machines that share an engine have the same ID.
func (u User) is(other User) bool {
	return u.ID == other.ID && (u.Name == other.Name || u.Name == "" || other.Name == "")
}

// Check returns an error if the user must not change a project.
func (u User) Check(project string, state engine.State) error {
	if found := Of(state); found.ID != "" && !u.Root && !u.is(found) {
		return fmt.Errorf("the lab %s belongs to another user, %q", project, found)
	}
	return nil
}

// Heir returns the owner of the objects that the user adds to a project. A lab never changes hands.
func (u User) Heir(state engine.State) User {
	if state.Ours() {
		return Of(state)
	}
	return u
}

// Mark returns a copy of labels that names the user as the owner.
func (u User) Mark(labels map[string]string) map[string]string {
	marked := map[string]string{}
	maps.Copy(marked, labels)
	if u.ID != "" {
		marked[label] = u.ID + ":" + u.Name
	}
	return marked
}
