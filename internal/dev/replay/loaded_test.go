package replay

import (
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// What several tests read is read once. They must not change it.
var (
	openedLabs       sync.Map // *labs.Lab, by its folder
	loadedRecordings sync.Map // recording.Recording, by the name of its subject
)

// opened returns a subject of the catalogue with its lab.
func opened(t *testing.T, s Subject) Subject {
	lab, known := openedLabs.Load(s.Dir)
	if !known {
		var err error
		lab, err = s.Open(t.Context())
		require.NoError(t, err)
		openedLabs.Store(s.Dir, lab)
	}

	s.Opened = lab.(*labs.Lab)
	return s
}

// named returns a subject of the catalogue.
func named(t *testing.T, name string) Subject {
	all := slices.Concat(subjects(t), experiments(t))
	at := slices.IndexFunc(all, func(s Subject) bool { return s.Name() == name })
	require.GreaterOrEqual(t, at, 0, "there is no subject %s", name)
	return all[at]
}

// loaded returns the recording of a subject. It does not keep one that it has read, because all of them are too large.
func loaded(t *testing.T, s Subject) recording.Recording {
	if r, known := loadedRecordings.Load(s.Name()); known {
		return r.(recording.Recording)
	}

	r, err := opened(t, s).Load(t.Context())
	require.NoError(t, err)
	return r
}

// shared is like loaded, but keeps the recording for other tests.
func shared(t *testing.T, name string) recording.Recording {
	r := loaded(t, named(t, name))
	loadedRecordings.Store(name, r)
	return r
}

// checkCurrent returns an error if a changed copy of a lab has outdated the recording of its subject.
func checkCurrent(t *testing.T, changed Subject, r recording.Recording) (err error) {
	if changed.Opened, err = changed.Open(t.Context()); err != nil {
		return err
	}
	return changed.requireCurrent(t.Context(), r)
}
