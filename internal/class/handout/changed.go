package handout

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
)

// Changed returns the labs that are new in a folder, have changed, or have left it.
func Changed(ctx context.Context, folder string, offers []class.Offer) (names []string, err error) {
	folders, _, err := Folders(folder)
	if err != nil {
		return nil, err
	}
	now, err := Pack(ctx, folders)
	if err != nil {
		return nil, err
	}
	for _, o := range offers {
		if !slices.ContainsFunc(now, func(l Lab) bool { return l.Slug == o.Lab }) {
			names = append(names, o.Lab)
		}
	}
	for _, l := range now {
		isSame := func(o class.Offer) bool { return o.Lab == l.Slug && o.Version == l.Version() }
		if !slices.ContainsFunc(offers, isSame) {
			names = append(names, l.Slug)
		}
	}
	return names, nil
}
