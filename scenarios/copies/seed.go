package copies

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/filetree"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// seedFolder is the folder of a sandbox that has the mounted files of a Seed.
const seedFolder = "seed"

// ErrNoSeeds means that the engine cannot copy a project's data.
var ErrNoSeeds = errors.New("a cluster cannot copy volumes")

// Seed is the data that a private copy has written, for other copies to start from. It is removed with the sandbox of
// that copy.
type Seed struct {
	writer  Version
	volumes map[string]savedVolume // by their keys
	// containers are those of the writer. Their Volumes are the saved ones that have replaced anonymous volumes.
	containers []engine.Container
	folders    []sandbox.Mounted // their Copy has the data
}

type savedVolume struct {
	name    string
	isEmpty bool
}

// Version is one version of a project in Git.
type Version struct {
	Project *types.Project // as its files describe it, and not its copy
	Root    string         // of its repository
	// Changed are the files in which it differs from the version that has written a Seed, relative to Root.
	Changed []string
}

// Stores reports whether a running copy has a volume or a writable mount. If the engine cannot copy these, the error
// is ErrNoSeeds.
func Stores(ctx context.Context, e Engine, copied *types.Project) (bool, error) {
	state, err := e.State(ctx, copied.Name)
	if err != nil {
		return false, err
	}

	stores := slices.ContainsFunc(state.Volumes, isData)
	for _, service := range copied.Services {
		stores = stores || slices.ContainsFunc(service.Volumes, isWritableBind)
	}
	if _, canCopy := e.(runner); stores && !canCopy {
		return false, ErrNoSeeds
	}
	return stores, nil
}

func isData(v engine.Volume) bool { return v.Key != "" && !userdata.IsInternal(v) }

func isWritableBind(m types.ServiceVolumeConfig) bool {
	return m.Type == types.VolumeTypeBind && !m.ReadOnly
}

// TakeSeed stops the only copy of a sandbox as `lab down` does, and saves its volumes and its writable mounts. Discard
// the copy afterwards.
func TakeSeed(ctx context.Context, e Engine, box sandbox.Sandbox, copied *types.Project, v Version) (*Seed, error) {
	if !box.IsValid() || !box.Has(copied.Name) {
		return nil, fmt.Errorf("%s is not a private copy", copied.Name)
	}
	state, err := e.State(ctx, copied.Name)
	if err != nil {
		return nil, err
	}

	options := lifecycle.DownOptions{Private: true, KeepVolumes: true}
	if err := down(ctx, e, copied.Name, options, launch.Show{}); err != nil && !hasNoContainers(ctx, e, copied.Name) {
		return nil, err
	}

	s := &Seed{writer: v, volumes: map[string]savedVolume{}}
	if s.folders, err = box.SetMountsAside(copied, seedFolder); err != nil {
		return nil, err
	}
	return s, s.saveVolumes(ctx, e, box, state)
}

// hasNoContainers reports whether a copy has stopped, even if the engine refuses to remove its network.
func hasNoContainers(ctx context.Context, e Engine, name string) bool {
	left, err := e.State(ctx, name)
	return err == nil && len(left.Containers) == 0
}

func (s *Seed) saveVolumes(ctx context.Context, e Engine, box sandbox.Sandbox, state engine.State) error {
	volumes := slices.DeleteFunc(slices.Clone(state.Volumes), func(v engine.Volume) bool { return !isData(v) })
	saved, errs := make([]savedVolume, len(volumes)), make([]error, len(volumes))
	var saving sync.WaitGroup
	for i, v := range volumes {
		saving.Go(func() { saved[i], errs[i] = saveVolume(ctx, e, box, v) })
	}
	saving.Wait()

	standIns := map[string]string{}
	for i, v := range volumes {
		s.volumes[v.Key] = saved[i]
		if _, isAnonymous := userdata.StandInOf(v); isAnonymous {
			standIns[v.Name] = saved[i].name
		}
	}
	for _, c := range state.Containers {
		mounted := map[string]string{}
		for target, name := range c.Volumes {
			if standIns[name] != "" {
				mounted[target] = standIns[name]
			}
		}
		s.containers = append(s.containers, engine.Container{Service: c.Service, Number: c.Number, Volumes: mounted})
	}
	return errors.Join(errs...)
}

// saveVolume replaces a volume with one that outlives its project.
func saveVolume(ctx context.Context, e Engine, box sandbox.Sandbox, v engine.Volume) (saved savedVolume, err error) {
	labels, err := labelsIn(box)
	if err != nil {
		return saved, err
	}
	labels[engine.LabelVolume], saved.name = v.Key, box.Name(filesProject)+"_"+v.Key
	if _, err := e.CreateVolume(ctx, engine.VolumeSpec{Name: saved.name, Labels: labels}); err != nil {
		return saved, err
	}

	_, err = copyVolume(ctx, e, box, v.Name, saved.name, func(p Progress) { saved.isEmpty = p.Total <= emptyFolder })
	if err != nil {
		return saved, fmt.Errorf("copy the volume %s: %w", v.Key, err)
	}
	return saved, removeOnceFree(ctx, e, v.Name)
}

// removeOnceFree removes a volume that the container of a job has mounted. The engine removes that container in the
// background.
func removeOnceFree(ctx context.Context, e Engine, volume string) error {
	const interval = 100 * time.Millisecond
	ctx, cancel := context.WithTimeout(ctx, removalTimeout)
	defer cancel()

	for {
		err := e.RemoveVolume(ctx, volume)
		if !errors.Is(err, engine.ErrConflict) || stoppable.Sleep(ctx, interval) != nil {
			return err
		}
	}
}

// emptyFolder is the filetree.Size of a folder without contents.
const emptyFolder = 4096

// For returns the data that a version would find if it replaced the writer on a server: the volumes with the same
// names, and the same folders with that version's own files in them.
func (s *Seed) For(v Version) *Data {
	d := &Data{named: map[string]string{}, state: engine.State{Containers: s.containers}}
	for key, volume := range v.Project.Volumes {
		for oldKey, old := range s.writer.Project.Volumes {
			if saved, isSaved := s.volumes[oldKey]; isSaved && old.Name == volume.Name {
				d.named[key] = saved.name
			}
		}
	}

	for _, f := range s.folders {
		d.folders = append(d.folders, seededFolder{original: s.placeIn(v, f.Original), saved: f.Copy})
	}
	for _, name := range v.Changed {
		d.changed = append(d.changed, filepath.Join(v.Root, name))
	}
	return d
}

// placeIn returns the path that a file of the writer has in another version.
func (s *Seed) placeIn(v Version, path string) string {
	if inside, ok := sandbox.Inside(s.writer.Root, path); ok {
		path = filepath.Join(v.Root, inside)
	}
	if resolved, err := filepath.EvalSymlinks(path); err == nil {
		return resolved
	}
	return path
}

// LeftBehind describes the volumes and folders with data that a version no longer mounts, although it still has a
// service that has written to them.
func (s *Seed) LeftBehind(ctx context.Context, v Version) (places []string) {
	for name, service := range s.writer.Project.Services {
		if _, stays := v.Project.Services[name]; !stays {
			continue
		}

		for _, m := range service.Volumes {
			switch {
			case m.ReadOnly:
			case m.Type == types.VolumeTypeVolume && s.losesVolume(v, m.Source):
				places = append(places, "the volume "+m.Source)
			case m.Type == types.VolumeTypeBind && s.losesFolder(ctx, v, m.Source):
				inside, _ := filepath.Rel(s.writer.Project.WorkingDir, m.Source)
				places = append(places, "the folder "+filepath.ToSlash(inside))
			}
		}
	}

	slices.Sort(places)
	return slices.Compact(places)
}

func (s *Seed) losesVolume(v Version, key string) bool {
	if saved, isSaved := s.volumes[key]; !isSaved || saved.isEmpty {
		return false
	}

	name := s.writer.Project.Volumes[key].Name
	return !mounts(v.Project, func(m types.ServiceVolumeConfig) bool {
		return m.Type == types.VolumeTypeVolume && v.Project.Volumes[m.Source].Name == name
	})
}

func (s *Seed) losesFolder(ctx context.Context, v Version, source string) bool {
	place := s.placeIn(v, source)
	isMounted := mounts(v.Project, func(m types.ServiceVolumeConfig) bool {
		return m.Type == types.VolumeTypeBind && (within(m.Source, place) || within(place, m.Source))
	})
	if isMounted {
		return false
	}

	for _, f := range s.folders {
		if inside, ok := sandbox.Inside(f.Original, source); ok {
			return hasGrown(ctx, source, filepath.Join(f.Copy, inside))
		}
	}
	return false
}

// hasGrown reports whether the copy of a folder has more in it than its original, or files that the user cannot read.
func hasGrown(ctx context.Context, original, copied string) bool {
	was, _ := filetree.Measure(ctx, original, filetree.Options{})
	now, _ := filetree.Measure(ctx, copied, filetree.Options{})
	_, err := os.ReadDir(copied)
	return now.Bytes > max(was.Bytes, emptyFolder) || errors.Is(err, os.ErrPermission)
}

func mounts(project *types.Project, is func(types.ServiceVolumeConfig) bool) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(project.Services)), func(service types.ServiceConfig) bool {
		return slices.ContainsFunc(service.Volumes, is)
	})
}

func within(folder, path string) bool {
	_, inside := sandbox.Inside(folder, path)
	return inside
}
