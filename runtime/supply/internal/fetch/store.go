package fetch

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/adrg/xdg"
	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Limits of a download, so that a silent or endless server does not block a build.
const (
	maxFileSize  = 512 << 20
	fetchTimeout = 10 * time.Minute
	tries        = 3
	atOnce       = 4
)

// Store keeps downloaded files. The zero value uses the user's cache folder.
type Store struct {
	// Folder contains the files, each named after its SHA-256. "" means ddsctl/fetched in the user's cache.
	Folder string
	// Client downloads the files. nil means http.DefaultClient, which uses the machine's proxies.
	Client *http.Client
	// Pause is the pause before the second attempt, and half of the pause before the last one. 0 means half a second.
	Pause time.Duration
}

// Get downloads the missing files and returns the paths of all files by name. say is called for each download, possibly
// concurrently; it may be nil. Damaged files are downloaded again.
func (s Store) Get(ctx context.Context, files []File, say func(name string)) (map[string]string, error) {
	if s.Folder == "" {
		s.Folder = filepath.Join(xdg.CacheHome, "ddsctl", "fetched")
	}
	if s.Client == nil {
		s.Client = http.DefaultClient
	}
	if s.Pause == 0 {
		s.Pause = 500 * time.Millisecond
	}
	if say == nil {
		say = func(string) {}
	}
	if err := os.MkdirAll(s.Folder, 0o755); err != nil {
		return nil, fmt.Errorf("store downloaded files: %w", err)
	}
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(atOnce)
	paths := map[string]string{}
	for _, f := range files {
		path := filepath.Join(s.Folder, f.Sum)
		paths[f.Name] = path
		group.Go(func() error {
			if intact(path, f.Sum) {
				return nil
			}
			say(f.Name)
			return s.fetch(ctx, f, path)
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	return paths, nil
}

// intact reports whether a stored file has the expected content.
func intact(path, sum string) bool {
	file, err := os.Open(path)
	if err != nil {
		return false
	}
	defer func() { _ = file.Close() }()
	hash := sha256.New()
	_, err = io.Copy(hash, file)
	return err == nil && hex.EncodeToString(hash.Sum(nil)) == sum
}

// fetch makes several attempts, unless the server's response shows that another one would fail too.
func (s Store) fetch(ctx context.Context, f File, path string) error {
	pause := s.Pause
	for try := 1; ; try++ {
		err := s.once(ctx, f, path)
		var final *finalError
		if err == nil || errors.As(err, &final) || try == tries || ctx.Err() != nil {
			return err
		}
		if stoppable.Sleep(ctx, pause) != nil {
			return err
		}
		pause *= 2
	}
}

// finalError is an error that another attempt cannot resolve.
type finalError struct{ text string }

func (e *finalError) Error() string { return e.text }

func (s Store) once(ctx context.Context, f File, path string) error {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, f.URL, http.NoBody)
	if err != nil {
		return fmt.Errorf("fetch %s: %w", f.URL, err)
	}
	answer, err := s.Client.Do(request)
	if err != nil {
		return fmt.Errorf("fetch %s: %w", f.Name, err)
	}
	defer func() { _ = answer.Body.Close() }()
	switch code := answer.StatusCode; {
	case code >= 500 || code == http.StatusTooManyRequests:
		return fmt.Errorf("fetch %s: %s", f.URL, answer.Status)
	case code != http.StatusOK:
		return &finalError{fmt.Sprintf("fetch %s: %s", f.URL, answer.Status)}
	}
	return atomicfile.Write(path, 0o644, func(w io.Writer) error {
		hash := sha256.New()
		n, err := io.Copy(io.MultiWriter(w, hash), io.LimitReader(answer.Body, maxFileSize+1))
		if err != nil {
			return fmt.Errorf("fetch %s: %w", f.URL, err)
		}
		if n > maxFileSize {
			return &finalError{fmt.Sprintf("fetch %s: more than %d MB", f.URL, maxFileSize>>20)}
		}
		if got := hex.EncodeToString(hash.Sum(nil)); got != f.Sum {
			return &finalError{fmt.Sprintf("fetch %s: its SHA-256 is %s instead of %s, so this is not the expected file", f.URL, got, f.Sum)}
		}
		return nil
	})
}
