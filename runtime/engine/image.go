package engine

import (
	"io/fs"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
)

// Image is an image as reported by the engine. Tags have the form NAME:TAG. An image that lost its name has none.
type Image struct {
	ID      string            `json:"id"`
	Tags    []string          `json:"tags"`
	Size    int64             `json:"size"` // bytes
	Created time.Time         `json:"created"`
	Labels  map[string]string `json:"labels,omitempty"`
	// Volumes contains the sorted paths at which the image declares volumes. A list of images may leave them out.
	Volumes []string `json:"volumes,omitempty"`
}

// BuildSpec describes an image to build from a folder with a Dockerfile.
type BuildSpec struct {
	Tag        string
	Context    fs.FS  // the build context; its root is the folder
	Dockerfile string // relative to Context; "" means Dockerfile
	Args       map[string]string
	Target     string
	Labels     map[string]string
	// Seal is the value of LabelSeal, which the last step of the image's history sets. "" means none.
	Seal string
	// Network is the network mode of RUN steps. "" means the engine's default.
	Network string
	// NoCache builds every step again.
	NoCache bool
	// MoreTags are further names for the image.
	MoreTags []string
	// ExtraHosts are names for RUN steps, as NAME:ADDRESS.
	ExtraHosts []string
	// ShmSize is the size of /dev/shm for RUN steps in bytes. 0 means the engine's default.
	ShmSize int64
	// Pull pulls newer versions of the base images.
	Pull bool
	// Contexts contains further folders that the Dockerfile can start from or copy from, by the name of an image. The
	// images exist only during the build.
	Contexts map[string]fs.FS
	// Platform is the image's platform, such as linux/arm64. "" means the engine's.
	Platform string
	// Ulimits are the limits of RUN steps.
	Ulimits map[string]*types.UlimitsConfig
	// CacheFrom contains images whose layers can be reused.
	CacheFrom []string
	// Secrets contains the secrets that RUN steps can mount, by ID.
	Secrets map[string][]byte
	// SSH contains the SSH keys that RUN steps can use, by ID: the paths of keys separated by commas, the path of an
	// agent's socket, or "" for the user's own agent.
	SSH map[string]string
}

// ImageProgress is a line of output of a pull, build or import.
type ImageProgress struct {
	Image   string
	Stage   string // one of the Stage constants
	Text    string
	Current int64 // bytes; 0 if Total is unknown
	Total   int64
}

// ImagePresent is the Text at StageReady if the image was there already.
const ImagePresent = "present"

// The stages of preparing an image.
const (
	StagePull      = "pull"
	StageBuild     = "build"
	StageBootstrap = "bootstrap" // creating a base image from Debian packages
	StageImport    = "import"
	// StageReady is the last stage. Text is the way in which the image was provided: present, pulled, built,
	// bootstrapped, imported.
	StageReady = "ready"
)

const (
	// LabelImageHash is set on every image that ddsctl builds. It is a hash of the image's sources, so that ddsctl
	// notices a changed Dockerfile or binary.
	LabelImageHash = "ddsctl.image.hash"
	// LabelImage is set on every image that ddsctl builds, and on the intermediate layers of its own images. It is the
	// name of the image. Derived images inherit it, so it does not prove who has built an image.
	LabelImage = "ddsctl.image"
	// LabelSeal repeats LabelImageHash in the last step of a build, where no derived image has it. Its name sorts after
	// those of other labels, because the classic builder adds labels in alphabetical order.
	LabelSeal = "zz.ddsctl.seal"
)
