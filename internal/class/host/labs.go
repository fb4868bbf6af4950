package host

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/class/store"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// handouts packs the labs in the lecturer's folder.
func (c Config) handouts(ctx context.Context) ([]handout.Lab, error) {
	if c.Labs == "" {
		return nil, nil
	}
	folders, links, err := handout.Folders(c.Labs)
	for _, link := range links {
		c.say("%s is not offered, because it is a link", link)
	}
	if err != nil {
		return nil, err
	}
	for _, folder := range folders {
		if inside(c.Data, folder) {
			err := fmt.Errorf("the data folder %s is inside the lab %s, so students would get its tokens",
				c.Data, folder)
			return nil, hint.Wrap(err, "choose another one with --data")
		}
	}
	return handout.Pack(ctx, folders)
}

// inside reports whether an existing file is in a folder, or is that folder.
func inside(file, folder string) bool {
	resolve := func(name string) string {
		name, _ = filepath.Abs(name)
		name, _ = filepath.EvalSymlinks(name)
		return name
	}
	relative, err := filepath.Rel(resolve(folder), resolve(file))
	return err == nil && filepath.IsLocal(relative)
}

// offer stores the labs that are new or have changed, and withdraws those that are no longer in the lecturer's folder.
// Without a folder, nothing changes. It returns the history of the class's labs.
func (c Config) offer(ctx context.Context, kept *store.Store, handouts []handout.Lab) ([]class.Offer, error) {
	history, err := kept.Offers(ctx)
	if err != nil {
		return nil, err
	}
	before, now := offered(history), time.Now().UTC()
	for _, o := range before {
		i := slices.IndexFunc(handouts, func(h handout.Lab) bool { return h.Slug == o.Lab })
		switch {
		case c.Labs == "" || i >= 0 && handouts[i].Version() == o.Version:
			c.say("offering %s, version %s", o.Lab, o.Version)
		case i < 0:
			if err := kept.Offer(ctx, class.Offer{Lab: o.Lab, Since: now}, nil); err != nil {
				return nil, err
			}
			c.say("no longer offering your %s, which is not in %s; its grades stay", o.Lab, c.Labs)
			c.warnIfOpen(ctx, kept, o.Lab)
		}
	}
	for _, h := range handouts {
		o := class.Offer{Lab: h.Slug, Version: h.Version(), Since: now}
		if slices.ContainsFunc(before, func(old class.Offer) bool { return old.Lab == o.Lab && old.Version == o.Version }) {
			continue
		}
		if err := kept.Offer(ctx, o, h.Archive); err != nil {
			return nil, err
		}
		c.sayNew(h, o.Version)
	}
	return kept.Offers(ctx)
}

// warnIfOpen warns of the open assignments that need a lab which was withdrawn.
func (c Config) warnIfOpen(ctx context.Context, kept *store.Store, lab string) {
	needsIt := func(name string) bool {
		slug, _, _ := strings.Cut(name, "/")
		return slices.Contains([]string{lab, handout.StagesPrefix + lab, handout.IncidentsPrefix + lab}, slug)
	}
	assignments, _ := kept.Assignments(ctx) // the next read of the store reports the error
	for _, a := range assignments {
		if isOpen := a.Due.IsZero() || a.Due.After(time.Now()); isOpen && slices.ContainsFunc(a.Exercises, needsIt) {
			c.say("warning: the assignment %s is still open, but students no longer get your %s; "+
				"if they need it, put it into %s", a.Name, lab, c.Labs)
		}
	}
}

func (c Config) sayNew(h handout.Lab, version string) {
	c.say("offering %s, new version %s, from %s\n  students get: %s\n  left out: %s",
		h.Slug, version, h.Folder, handout.Listed(h.Files), handout.Listed(h.Omitted))
	mayBeWanted := func(name string) bool {
		isKey := strings.Contains(name, "answers") || strings.Contains(name, "solution")
		return !isKey && !strings.HasPrefix(name, ".")
	}
	if slices.ContainsFunc(h.Omitted, mayBeWanted) {
		c.say("  students get only what the lab refers to; to hand out another file, name it in %s", labs.GuideFile)
	}
	catalogue, _ := labs.Catalogue() // the course reports the error
	if slices.ContainsFunc(catalogue, func(e labs.Entry) bool { return e.Slug == h.Slug }) {
		c.say("  it replaces the catalogue's lab in this class; to offer both, change `name` in its Compose file")
	}
	if h.NeedsTrust {
		c.say("  students must start it with --trust; `ddsctl lab lint %s` shows why", quote.Path(h.Folder))
	}
}

// sayWithheld names the labs that students do not get yet.
func (c Config) sayWithheld(ctx context.Context, kept *store.Store, offers []class.Offer) {
	assignments, err := kept.Assignments(ctx)
	if err != nil {
		return // the next read of the store reports the error
	}
	for _, lab := range handout.Withheld(offers, assignments) {
		c.say("students do not get %s until you assign it: `ddsctl class assign %[1]s`", lab)
	}
}

// findTrust sets the reasons for --trust in the offers that a server hands out.
func (c Config) findTrust(ctx context.Context, kept *store.Store, offers []class.Offer) {
	for i, o := range offers {
		archive, err := kept.Archive(ctx, o)
		if err == nil {
			err = handout.FindTrust(ctx, &offers[i], archive)
		}
		if err != nil {
			c.say("warning: students may not be able to open %s: %v", o.Lab, err)
		}
	}
}

// offered returns the versions that a class with this history offers now.
func offered(history []class.Offer) (now []class.Offer) {
	for _, o := range history {
		now = slices.DeleteFunc(now, func(old class.Offer) bool { return old.Lab == o.Lab })
		if o.Version != "" {
			now = append(now, o)
		}
	}
	return now
}

// say tells the server's operator about the labs and the downloads.
func (c Config) say(format string, args ...any) {
	if c.Errors != nil {
		_, _ = fmt.Fprintf(c.Errors, format+"\n", args...)
	}
}
