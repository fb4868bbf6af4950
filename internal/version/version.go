// Package version reports the version of this program.
package version

import (
	"runtime"
	"runtime/debug"
	"time"
)

// release is set by release builds. Other builds use Go's build information.
var release = ""

// Info is the JSON output of `ddsctl version`. It must stay compatible.
type Info struct {
	Version  string `json:"version"`
	Commit   string `json:"commit"`
	Modified bool   `json:"modified,omitempty"`
	Go       string `json:"go"`
	Platform string `json:"platform"`

	Time *time.Time `json:"-"` // of the commit, if known
}

// Get returns the version of this program.
func Get() Info {
	v := Info{Version: release, Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return v
	}
	if v.Version == "" {
		v.Version = info.Main.Version
	}
	for _, s := range info.Settings {
		switch s.Key {
		case "vcs.revision":
			v.Commit = s.Value
		case "vcs.modified":
			v.Modified = s.Value == "true"
		case "vcs.time":
			if at, err := time.Parse(time.RFC3339, s.Value); err == nil {
				v.Time = &at
			}
		}
	}
	return v
}
