package client

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/class"
)

// maxLabFiles limits the number of files and folders in a lab.
const maxLabFiles = 10_000

// Lab returns the files of a lab that the class offers to a student. They are regular files and folders of a limited
// size, with names that stay inside the lab's folder.
func (c *Client) Lab(ctx context.Context, id string, o class.Offer) (fs.FS, error) {
	archive, err := c.archive(ctx, student(id), o)
	if err != nil {
		return nil, err
	}
	return LabFiles(archive, o)
}

func (c *Client) archive(ctx context.Context, below string, o class.Offer) ([]byte, error) {
	answer, err := c.do(ctx, http.MethodGet, below+"/labs/"+url.PathEscape(o.Version), nil)
	if err != nil {
		return nil, err
	}
	defer func() { _ = answer.Body.Close() }()
	return io.ReadAll(io.LimitReader(answer.Body, class.MaxLabBytes))
}

// LabFiles returns the files in the archive of a lab, with the same checks as [Client.Lab].
func LabFiles(archive []byte, o class.Offer) (fs.FS, error) {
	if class.LabVersion(archive) != o.Version {
		return nil, errors.New("its archive is incomplete or damaged")
	}
	files, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return nil, err
	}
	left := uint64(class.MaxLabBytes)
	for i, f := range files.File {
		switch {
		case f.UncompressedSize64 > left || i == maxLabFiles:
			return nil, errors.New("it is too large")
		case !filepath.IsLocal(f.Name) || f.Mode()&^(fs.ModeDir|fs.ModePerm) != 0:
			return nil, errors.New("it contains a link, a special file, or a path that leaves its folder")
		}
		left -= f.UncompressedSize64
	}
	return files, nil
}
