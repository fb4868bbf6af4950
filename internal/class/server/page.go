package server

import (
	"bytes"
	"embed"
	"fmt"
	"html/template"
	"net/http"
	"path"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/plural"
)

// The pages are in several files: page_login.go for who may see them, page_desk.go for the instructor's overview,
// page_student.go for one student, page_projector.go for the lecture hall, page_download.go for the marks as a file,
// and page_join.go for new students.

//go:embed page
var files embed.FS

// head is the data of the template with the same name.
type head struct{ Title, Sheet string }

var pages = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("").Funcs(template.FuncMap{
		"head":    func(title, sheet string) head { return head{title, sheet} },
		"points":  func(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) },
		"percent": func(v float64) string { return fmt.Sprintf("%.0f %%", 100*v) },
		"stamp":   func(t time.Time) string { return t.UTC().Format(time.RFC3339) },
		"clock":   func(t time.Time) string { return t.Local().Format("2 Jan 15:04") },
		"share":   share,
		"apart":   namesApart,
		"anchor":  func(exercise string) string { return strings.Replace(exercise, "/", ".", 1) },
		"plural":  plural.Noun,
	}).ParseFS(files, "page/*.html"))
})

func share(part, whole int) float64 {
	if whole == 0 {
		return 0
	}
	return float64(part) / float64(whole)
}

func (s *Server) render(w http.ResponseWriter, status int, name string, data any) {
	var b bytes.Buffer
	if err := pages().ExecuteTemplate(&b, name, data); err != nil {
		s.errors.Printf("render %s: %v", name, err)
		s.fail(w, http.StatusInternalServerError, "the page cannot be rendered")
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	_, _ = w.Write(b.Bytes()) // the client may have disconnected
}

// unchanged reports whether a page that asks for updates already shows a version. If so, it has responded.
func unchanged(w http.ResponseWriter, r *http.Request, version uint64) bool {
	if r.FormValue("since") != strconv.FormatUint(version, 10) {
		return false
	}
	w.WriteHeader(http.StatusNoContent)
	return true
}

// kinds are the media types of the pages' files. The system's own list may have others, which browsers refuse.
var kinds = map[string]string{".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8", ".svg": "image/svg+xml"}

func (s *Server) static(w http.ResponseWriter, r *http.Request) {
	name := r.PathValue("file")
	kind, known := kinds[path.Ext(name)]
	if !known {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", kind)
	http.ServeFileFS(w, r, files, "page/"+name)
}
