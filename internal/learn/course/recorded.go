package course

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// watchedFile lists the labs whose recorded lessons the learner has watched. It is no part of their progress.
func watchedFile() string { return filepath.Join(xdg.StateHome, "ddsctl", "watched") }

func watchedRecordings() []string {
	text, _ := userfile.ReadRegular(watchedFile(), userfile.Text) // without it, the labs are only offered again
	return strings.Fields(string(text))
}

// MarkWatched remembers that the learner has watched the recorded lesson of a lab to its end.
func MarkWatched(slug string) error {
	all := append(watchedRecordings(), slug)
	slices.Sort(all)

	err := os.MkdirAll(filepath.Dir(watchedFile()), 0o700)
	if err == nil {
		err = atomicfile.Put(watchedFile(), 0o600, []byte(strings.Join(slices.Compact(all), "\n")+"\n"))
	}
	if err != nil {
		return fmt.Errorf("remember that you have watched %s: %w", slug, err)
	}
	return nil
}

// NextToWatch returns the lab of the learner's path whose recording follows that of another, or "" if none is left.
func NextToWatch(ctx context.Context, after string) (string, error) {
	p, err := loadPath(ctx, progress.New("", nil))
	if err != nil {
		return "", err
	}

	p.noEngine = true
	return p.after(after).next(), nil
}
