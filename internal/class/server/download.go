package server

import (
	"context"
	"crypto/sha256"
	"debug/buildinfo"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/workspace/imagefile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// This file finds and sends the files that a class offers to new students: the programs of `make cross`, and the files
// of `ddsctl image export`.

// Download is a program, or a file with images.
type Download struct {
	Name string
	// OS is the GOOS of a program, and "" for images. Arch is a GOARCH.
	OS, Arch string
	Size     int64
	SHA256   string // in hexadecimal

	path   string
	hashed fs.FileInfo
}

// Downloads are the downloads of a class.
type Downloads []Download

// Programs returns what a machine needs: its own program and, unless that is the same, the Linux program for
// containers. It returns nil if one of them is missing.
func (all Downloads) Programs(system, arch string) (needed Downloads) {
	for _, wanted := range slices.Compact([]string{system, "linux"}) {
		i := slices.IndexFunc(all, func(f Download) bool { return f.OS == wanted && f.Arch == arch })
		if i < 0 {
			return nil
		}
		needed = append(needed, all[i])
	}
	return needed
}

// Images returns the files with images for an architecture.
func (all Downloads) Images(arch string) Downloads {
	return slices.DeleteFunc(slices.Clone(all), func(f Download) bool { return f.OS != "" || f.Arch != arch })
}

const folderHint = "put the programs of `make cross` and the file of `ddsctl image export` into the folder"

// ScanDownloads returns the downloads in a folder, without links, hidden files and subfolders. It uses say to tell the
// server's operator what is offered, and what will not work for students.
func ScanDownloads(ctx context.Context, folder string, say func(format string, args ...any)) (Downloads, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("read the downloads: %w", err), folderHint)
	}
	var all Downloads
	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), ".") {
			continue
		}
		path := filepath.Join(folder, entry.Name())
		if !entry.Type().IsRegular() {
			say("%s is not offered, because it is a link or a folder", path)
			continue
		}
		f, err := stoppable.Call(ctx, func() (Download, error) { return inspect(path, entry.Name()) })
		switch {
		case err != nil:
			return nil, fmt.Errorf("read the downloads: %w", err)
		case f.Arch == "":
			say("%s is not offered, because it is from neither `make cross` nor `ddsctl image export`", path)
		default:
			f.announce(say)
			all = append(all, f)
		}
	}
	if len(all) == 0 {
		return nil, hint.Wrap(fmt.Errorf("%s contains nothing to download", folder), folderHint)
	}
	for _, f := range all {
		if problem := all.problem(f); problem != "" {
			say("warning: %s %s", f.Name, problem)
		}
	}
	return all, nil
}

func (f Download) announce(say func(format string, args ...any)) {
	say("offering %s, %s, SHA-256 %s", f.Name, numfmt.Bytes(float64(f.Size)), f.SHA256)
}

var programName = lazyre.New(`^ddsctl-(linux|darwin|windows)-(amd64|arm64)(\.exe)?$`)

// inspect describes a file that is offered under a name. If it is not a download, the result has no Arch.
func inspect(path, name string) (Download, error) {
	opened, err := os.Open(path)
	if err != nil {
		return Download{}, err
	}
	defer func() { _ = opened.Close() }()
	info, err := opened.Stat()
	if err != nil {
		return Download{}, err
	}
	f := Download{Name: name, Size: info.Size(), path: path, hashed: info}
	if parts := programName.FindStringSubmatch(f.Name); parts != nil {
		f.OS = parts[1]
		f.Arch = parts[2]
	} else if contents, _, err := imagefile.Read(opened); err == nil {
		f.Arch = contents.Arch
	}
	if f.Arch == "" {
		return f, nil
	}
	sum := sha256.New()
	if _, err := io.Copy(sum, io.NewSectionReader(opened, 0, f.Size)); err != nil {
		return Download{}, err
	}
	f.SHA256 = hex.EncodeToString(sum.Sum(nil))
	return f, nil
}

// problem returns why a program may not work for students, or "". A ddsctl refuses the Linux program and the images of
// another version.
func (all Downloads) problem(f Download) string {
	if f.OS == "" {
		return ""
	}
	if all.Programs(f.OS, f.Arch) == nil {
		return fmt.Sprintf("is not on the join page, because its containers need ddsctl-linux-%s", f.Arch)
	}
	built, err := buildinfo.ReadFile(f.path)
	if err != nil {
		return "is damaged, or not a program: copy it again"
	}
	if server, known := debug.ReadBuildInfo(); known && built.Main.Version != server.Main.Version {
		return fmt.Sprintf("has version %s, but this server has %s: run `make build cross` again",
			built.Main.Version, server.Main.Version)
	}
	return ""
}
