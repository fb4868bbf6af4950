package offline

import (
	"context"
	"fmt"
	"maps"
	"slices"
)

// foreignImages returns the IDs of other tools' images that have one of some names, by name.
func (m machine) foreignImages(ctx context.Context, refs []string) (map[string]string, error) {
	ids := map[string]string{}
	for _, ref := range refs {
		image, isForeign, err := m.supply.Foreign(ctx, ref)
		if err != nil {
			return nil, err
		}
		if isForeign {
			ids[ref] = image.ID
		}
	}
	return ids, nil
}

// restoreNames gives images their names back if an import has taken them.
func (m machine) restoreNames(ctx context.Context, ids map[string]string) error {
	for _, ref := range slices.Sorted(maps.Keys(ids)) {
		if now, err := m.supply.ID(ctx, ref); err == nil && now == ids[ref] {
			continue
		}

		if err := m.TagImage(ctx, ids[ref], ref); err != nil {
			return fmt.Errorf("keep your image %s: %w", ref, err)
		}
		m.ws.Say("kept your image %s, which ddsctl has not built; "+
			"to use the file's instead, run `docker rmi %[1]s` and import again", ref)
	}
	return nil
}
