package server

import (
	"fmt"
	"io"
	"io/fs"
	"mime"
	"net/http"
	"os"
	"time"
)

// stallTimeout is how long a client may receive nothing. A download as a whole may take any time: a room shares one
// network.
const stallTimeout = 2 * time.Minute

// Send responds with the file, or with the range that continues an interrupted download. It stops when stop is closed.
// If it returns an error, it has sent nothing.
func (f Download) Send(w http.ResponseWriter, r *http.Request, stop <-chan struct{}) error {
	opened, err := os.Open(f.path)
	if err != nil {
		return err
	}
	defer func() { _ = opened.Close() }()
	if info, err := opened.Stat(); err != nil || !unchangedFile(f.hashed, info) {
		return fmt.Errorf("%s has changed since its checksum was calculated", f.path)
	}
	header := w.Header()
	header.Set("Content-Type", "application/octet-stream")
	header.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": f.Name}))
	header.Set("ETag", `"`+f.SHA256+`"`)
	header.Set("X-Accel-Buffering", "no") // nginx would copy it to its disk for each student
	http.ServeContent(w, r, "", time.Time{}, flowing{opened, http.NewResponseController(w), stop})
	return nil
}

func unchangedFile(before, now fs.FileInfo) bool {
	return os.SameFile(before, now) && before.Size() == now.Size() && before.ModTime().Equal(now.ModTime())
}

// flowing extends the deadline of a response with each piece that is read for it.
type flowing struct {
	io.ReadSeeker
	response *http.ResponseController
	stop     <-chan struct{}
}

func (f flowing) Read(p []byte) (int, error) {
	select {
	case <-f.stop:
		return 0, http.ErrServerClosed
	default:
	}
	_ = f.response.SetWriteDeadline(time.Now().Add(stallTimeout)) // otherwise the usual one applies
	return f.ReadSeeker.Read(p)
}
