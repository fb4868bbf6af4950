package userdata

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// journalPrefix begins the keys of the volumes in which ddsctl records faults.
const journalPrefix = "ddsctl-journal"

// Use tells who uses a volume.
type Use int

const (
	// Exclusive volumes belong to the project alone. Only these are deleted, and only if the user asks for it.
	Exclusive Use = iota
	// OtherFolder volumes were created for a project with the same name in another folder.
	OtherFolder
	// Shared volumes belong to a project that Docker Compose runs now.
	Shared
)

// Volume is a volume that ddsctl has created for a user's own project.
type Volume struct {
	Name   string
	Use    Use
	Folder string // for which it was created, or "" if that is unknown
	// Mount is CONTAINER:PATH for an anonymous volume that a container mounts, and "" for all others.
	Mount string
}

// Volumes returns the volumes that ddsctl has created for a project and that hold a user's data.
func Volumes(state engine.State) []Volume {
	use := Exclusive
	if withCompose(state) {
		use = Shared
	}

	var volumes []Volume
	for _, v := range state.Volumes {
		if !holdsData(state, v) {
			continue
		}

		volume := Volume{Name: v.Name, Use: use, Folder: folder(v.Labels)}
		if slices.ContainsFunc(containerFolders(state), func(f string) bool { return differ(f, volume.Folder) }) {
			volume.Use = OtherFolder
		}
		volumes = append(volumes, volume)
	}

	for _, c := range state.Containers {
		if !ours(c.Labels) {
			continue
		}

		data := AnonymousData(c)
		for _, target := range slices.Sorted(maps.Keys(c.Volumes)) {
			name := c.Volumes[target]
			listed := slices.ContainsFunc(volumes, func(v Volume) bool { return v.Name == name })
			if slices.Contains(data, name) && !listed {
				volumes = append(volumes, Volume{name, use, folder(c.Labels), c.Name + ":" + target})
			}
		}
	}

	return volumes
}

// AsUsers returns a state in which no named volume counts as part of a teaching lab. The labels of a volume cannot
// be changed, so they still say that after its lab has become a user's own project.
func AsUsers(state engine.State) engine.State {
	state.Volumes = slices.Clone(state.Volumes)
	for i := range state.Volumes {
		if v := &state.Volumes[i]; v.Key != "" {
			v.Labels = maps.Clone(v.Labels)
			delete(v.Labels, LabelDisposable)
		}
	}

	return state
}

// Having returns the volumes with one of the uses.
func Having(volumes []Volume, uses ...Use) []Volume {
	return slices.DeleteFunc(slices.Clone(volumes), func(v Volume) bool { return !slices.Contains(uses, v.Use) })
}

// IsInternal reports whether a volume only has ddsctl's own records: faults or options.
func IsInternal(v engine.Volume) bool {
	return strings.HasPrefix(v.Key, journalPrefix) || v.Revision() > 0
}

// holdsData reports whether ddsctl has created a volume, and a user's data may be in it.
func holdsData(state engine.State, v engine.Volume) bool {
	switch {
	case !ours(v.Labels), IsInternal(v), v.Labels[engine.LabelAttached] != "":
		return false
	case v.Key != "" && !hasNodes(state):
		return !isDeclared(v.Labels)
	case v.Key != "":
		isUsersNode := func(c engine.Container) bool { return ours(c.Labels) && !DisposableContainer(c) }
		return !disposable(v.Labels) || slices.ContainsFunc(state.Containers, isUsersNode)
	case v.Labels[engine.LabelSource] == "" && !disposable(v.Labels):
		// An anonymous volume may be labelled with only the project's name, so the containers decide.
		state.Volumes = nil
		return !Disposable(state)
	}

	return !disposable(v.Labels)
}

func ours(labels map[string]string) bool { return labels[engine.LabelLab] != "" }

// folder returns the folder for which an object was created.
func folder(labels map[string]string) string { return FolderOf(labels[engine.LabelSource]) }

// FolderOf returns the folder of a project's source, which may also be its Compose file.
func FolderOf(source string) string {
	if extension := filepath.Ext(source); extension == ".yaml" || extension == ".yml" {
		return filepath.Dir(source)
	}

	return source
}

func containerFolders(state engine.State) []string {
	var folders []string
	for _, c := range state.Containers {
		if ours(c.Labels) && !c.Attached() {
			folders = append(folders, folder(c.Labels))
		}
	}

	return folders
}

// differ reports whether two folders are known to be different.
func differ(a, b string) bool { return a != "" && b != "" && a != b }
