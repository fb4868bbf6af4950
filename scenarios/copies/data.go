package copies

import (
	"context"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// Data is what a project has stored in volumes, or what a Seed has for it. A nil Data is none.
type Data struct {
	named map[string]string // the volumes that exist, by their keys in the Compose file
	state engine.State

	folders []seededFolder
	changed []string // the absolute paths of the files that do not come from the folders
}

// DataOf returns the data that a project would find if it were started itself.
func DataOf(ctx context.Context, e Engine, original *types.Project) (*Data, error) {
	state, err := e.State(ctx, original.Name)
	if err != nil {
		return nil, err
	}

	var names engine.Names
	for _, volume := range original.Volumes {
		names.Volumes = append(names.Volumes, volume.Name)
	}
	existing, err := e.Claims(ctx, names)
	if err != nil {
		return nil, err
	}

	d := &Data{named: map[string]string{}, state: state}
	for key, volume := range original.Volumes {
		if slices.ContainsFunc(existing, func(c engine.Claim) bool { return c.Name == volume.Name }) {
			d.named[key] = volume.Name
		}
	}
	return d, nil
}

// originalOf returns the name of the volume whose contents a new volume of the copy gets, or "".
func (d *Data) originalOf(volume engine.Volume) string {
	if d == nil || userdata.IsInternal(volume) {
		return ""
	}

	original, exists := d.named[volume.Key]
	if standIn, isAnonymous := userdata.StandInOf(volume); isAnonymous && !exists {
		return d.anonymous(standIn)
	}
	return original
}

// has reports whether the original has the volume with a key of the Compose file.
func (d *Data) has(key string) bool { return d != nil && d.named[key] != "" }

// anonymous returns the original's anonymous volume for a container and a path, or "".
func (d *Data) anonymous(wanted userdata.StandIn) (name string) {
	for _, c := range d.state.Containers {
		if c.Service != wanted.Service || c.Number != wanted.Number {
			continue
		}
		for target, mounted := range c.Volumes {
			if wanted.Base == userdata.BaseOf(target) {
				return mounted
			}
		}
	}

	newest := -1
	for _, v := range d.state.Volumes {
		found, ok := userdata.StandInOf(v)
		wanted.Renewals = found.Renewals
		if ok && found == wanted && found.Renewals > newest {
			name, newest = v.Name, found.Renewals
		}
	}
	return name
}
