package userdata

import (
	"fmt"
	"path"
	"strconv"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// StandIn identifies a volume that ddsctl has named in place of an anonymous one.
type StandIn struct {
	Service string
	Number  int
	Base    string // see BaseOf
	// Place is a hash of the project's folder and the whole path, with six digits.
	Place string
	// Renewals counts the volumes that the container had at this path before.
	Renewals int
}

var (
	standInKey      = lazyre.New(`^(.+?)-(\d+)_(.*)_([0-9a-f]{6})(?:-(\d+))?$`)
	notInVolumeName = lazyre.New(`[^a-zA-Z0-9_.-]+`)
)

// BaseOf returns the last element of a mount's path, as part of a volume's name.
func BaseOf(target string) string { return notInVolumeName.ReplaceAllString(path.Base(target), "-") }

// Key returns the key of the volume, such as db-1_data_1f3a9c.
func (s StandIn) Key() string {
	key := fmt.Sprintf("%s-%d_%s_%s", s.Service, s.Number, s.Base, s.Place)
	if s.Renewals > 0 {
		key += "-" + strconv.Itoa(s.Renewals)
	}

	return key
}

// StandInOf is the inverse of Key. It reports whether the volume is a stand-in.
func StandInOf(v engine.Volume) (StandIn, bool) {
	parts := standInKey.FindStringSubmatch(v.Key)
	if parts == nil || !ours(v.Labels) {
		return StandIn{}, false
	}

	number, _ := strconv.Atoi(parts[2])
	renewals, _ := strconv.Atoi(parts[5]) // none is 0
	return StandIn{Service: parts[1], Number: number, Base: parts[3], Place: parts[4], Renewals: renewals}, true
}
