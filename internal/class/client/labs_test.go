package client

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestALabFromTheServerStaysInItsFolder(t *testing.T) {
	fetch := func(name string, mode fs.FileMode, size, cut int) error {
		var archive bytes.Buffer
		w, header := zip.NewWriter(&archive), &zip.FileHeader{Name: name, Method: zip.Deflate}
		header.SetMode(mode)
		file, err := w.CreateHeader(header)
		require.NoError(t, err)
		_, err = file.Write(make([]byte, size))
		require.NoError(t, err)
		require.NoError(t, w.Close())
		c := clientOf(t, stating(class.Protocol, func(w http.ResponseWriter, _ *http.Request) {
			_, _ = w.Write(archive.Bytes()[cut:])
		}))
		_, err = c.Lab(t.Context(), "ada", class.Offer{Lab: "quiz", Version: class.LabVersion(archive.Bytes())})
		return err
	}
	require.NoError(t, fetch("conf/a", 0o755, 1, 0))
	require.ErrorContains(t, fetch("a", 0o644, 1, 1), "damaged")
	require.ErrorContains(t, fetch("a", 0o644, class.MaxLabBytes+1, 0), "too large")
	require.ErrorContains(t, fetch("../a", 0o644, 1, 0), "leaves its folder")
	require.ErrorContains(t, fetch("a", fs.ModeSymlink|0o777, 1, 0), "a link")
	require.False(t, class.Offer{Lab: "..", Version: "0123456789abcdef"}.Valid())
	require.False(t, class.Offer{Lab: "quiz", Version: ".."}.Valid())
}
