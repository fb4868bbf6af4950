package class

import (
	"time"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// MaxLabBytes limits the size of the archive of a lecturer's lab.
const MaxLabBytes = 8 << 20

// Offer is a version of a lecturer's lab. The lab is a ZIP archive without compression:
// GET /api/students/ID/labs/VERSION.
type Offer struct {
	Lab string `json:"lab"`
	// Version is the LabVersion of the archive. In the history of a class, "" means that the lab was withdrawn.
	Version string `json:"version"`
	// Since is when the class began to offer this version.
	Since time.Time `json:"since"`
	// Unconfined is set if the lab's containers need --trust, and OwnCommands if the commands of its guide do. They are
	// not stored: a server finds them out when it starts.
	Unconfined  bool `json:"unconfined,omitempty"`
	OwnCommands bool `json:"own_commands,omitempty"`
}

var versionPattern = lazyre.New(`^[0-9a-f]{16}$`)

// LabVersion returns the version of the lab in an archive.
func LabVersion(archive []byte) string { return Digest(archive)[:16] }

// Valid reports whether the name and the version of an offer are well-formed, and safe as file names.
func (o Offer) Valid() bool { return ID(o.Lab) && versionPattern.MatchString(o.Version) }
