package server

import (
	"bytes"
	"errors"
	"net/http"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/gradebook"
)

// download sends the marks as a file for a gradebook program.
func (s *Server) download(w http.ResponseWriter, format string, marks board.Export) {
	f, found := gradebook.Find(format)
	if !found {
		s.fail(w, http.StatusBadRequest, "format must be json, csv, gradebook, xlsx, moodle or canvas")
		return
	}
	var file bytes.Buffer
	_, err := f.Write(&file, marks)
	switch {
	case errors.Is(err, gradebook.ErrNobody), err != nil && marks.Pending > 0:
		s.fail(w, http.StatusConflict, err.Error())
		return
	case err != nil:
		s.errors.Printf("write %s: %v", f.File, err)
		s.fail(w, http.StatusInternalServerError, "the file cannot be written")
		return
	}
	w.Header().Set("Content-Type", f.Content)
	w.Header().Set("Content-Disposition", `attachment; filename="`+f.File+`"`)
	_, _ = w.Write(file.Bytes()) // the client may have disconnected
}
