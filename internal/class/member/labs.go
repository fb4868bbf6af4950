package member

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/console"
)

const (
	// askTimeout limits how long a command waits to hear which labs the class has, and fetchTimeout for one of them.
	askTimeout   = time.Second
	fetchTimeout = 2 * time.Minute
	// askPause is how long commands do not ask a server again that has let one of them wait.
	askPause = 5 * time.Minute
)

// RefreshLabs fetches the new labs of the student's class and the student's standing, before a command uses a lab. If
// the class cannot be reached, those on this disk are used.
func RefreshLabs(ctx context.Context, con *console.Console) {
	m, err := client.LoadMember(File())
	if err != nil || m.ByHand || m.ByFile() {
		return
	}
	silent := filepath.Join(stateFolder(), "silent")
	if info, err := os.Stat(silent); err == nil && time.Since(info.ModTime()).Abs() < askPause {
		return
	}
	asking, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	now, c, contact, err := m.Reach(asking, "") // the next submission saves its address
	if err != nil {
		if errors.Is(asking.Err(), context.DeadlineExceeded) {
			_ = client.WritePrivate(silent, nil) // otherwise the next command waits again
		}
		return
	}
	defer c.Close()
	_, _ = FetchStanding(asking, now, c) // otherwise the last one applies
	FetchLabs(ctx, con, now, c, contact.Labs)
}

// FetchLabs makes the labs on this disk those that the class offers, and says what has changed. If a lab cannot be
// fetched, it says so and keeps the version that it has.
func FetchLabs(ctx context.Context, con *console.Console, m client.Member, c *client.Client, offers []class.Offer) {
	useLabs(con, m, offers, func(o class.Offer) error { return fetchLab(ctx, m, c, o) })
}

// useLabs is FetchLabs with a function that puts a lab on this disk.
func useLabs(con *console.Console, m client.Member, offers []class.Offer, fetch func(class.Offer) error) {
	before := handout.Offered()
	var now []class.Offer
	changed := false
	for _, o := range offers {
		old := slices.IndexFunc(before, func(x class.Offer) bool { return x.Lab == o.Lab })
		if old >= 0 && before[old].Version == o.Version {
			now = append(now, o)
			continue
		}
		switch err := fetch(o); {
		case err != nil:
			con.Say("could not fetch the current version of %s from %s: %v; `ddsctl class status` tries again", o.Lab, m.Class, err)
			if old >= 0 {
				now = append(now, before[old])
			}
			continue
		case old >= 0:
			con.Say("%s has changed the lab %s: you now have version %s, and need not repeat your work",
				m.Class, o.Lab, o.Version)
		case o.Unconfined || o.OwnCommands:
			con.Say("fetched the lab %s from %s; if you trust its author with this machine, "+
				"start it with `ddsctl learn %[1]s --trust`", o.Lab, m.Class)
		default:
			con.Say("fetched the lab %s from %s; start it with `ddsctl learn %[1]s`", o.Lab, m.Class)
		}
		now, changed = append(now, o), true
	}
	for _, old := range before {
		if !slices.ContainsFunc(offers, func(o class.Offer) bool { return o.Lab == old.Lab }) {
			con.Say("%s does not offer its own lab %s any more", m.Class, old.Lab)
			changed = true
		}
	}
	if !changed {
		return
	}
	if err := handout.SetOffered(now); err != nil {
		con.Say("could not save the labs of %s: %v", m.Class, err)
	}
}

func fetchLab(ctx context.Context, m client.Member, c *client.Client, o class.Offer) error {
	if handout.Has(o) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	files, err := c.Lab(ctx, m.ID, o)
	if err != nil {
		return err
	}
	return handout.Add(o, files)
}
