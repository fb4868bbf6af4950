package server

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/secret"
)

// pupils are the students of fullRoom, sorted by name.
var pupils = []string{
	"Aylin Yılmaz", "Björn Ødegård", "Charlotte Weiß", "Dmytro Шевченко", "Emil Novák", "Émile Lefèvre", "Fatima Al-Zahra", "Georgios Παπαδόπουλος", "Hannah Müller",
	"Hannah Müller-Lüdenscheidt", "Ignacio Muñoz Peña", "Jürgen Groß", "Kwame Nkrumah", "Lê Thị Hồng", "Łukasz Wójcik", "Mária Kováčová", "Maria Schmidt", "Ngozi Okonjo",
	"Olga Иванова", "Paul Schneider", "Quentin O'Neill", "Róisín Ní Dhomhnaill", "Søren Kierkegaard", "Thomas Müller", "Uğur Şahin", "Vivek Ramanujan", "Wei Zhang 张伟",
	"Xóchitl Hernández", "Yuki 山田", "Žofia Dvořáková",
}

var lectureCourse = func() board.Course {
	var c board.Course
	for i, lab := range []string{"config-sidecar", "sharded-redis", "ten-percent-experiment", "prometheus-adapter", "session-tracking", "replicated-shards", "sharded-doc-search",
		"faas-decorator", "concurrent-updates", "queue-autoscaling", "event-patterns", "reduce-histogram"} {
		one := board.Lab{Slug: lab}
		for j, x := range []string{"which-shard", "when-it-dies", "keys-that-move", "last-orders", "killed-barrier", "without-a-second"}[:3+i%4] {
			one.Exercises = append(one.Exercises, board.Exercise{ID: x, Worth: 1 + j})
			if i == 9 && j == 1 {
				one.Exercises[j].Kind = board.Choice // after some wrong answers, a student is stuck
			}
		}
		c.Labs = append(c.Labs, one)
	}
	return c
}()

// fullRoom serves a class of thirty students who have worked on twelve labs, some of them in the last hours.
func fullRoom(t testing.TB) *room {
	t.Helper()
	r := serve(t, func(o *Options) {
		o.Course = lectureCourse
		o.Judge = func(_, _ string, compressed []byte, digest string) class.Judgement {
			text, err := class.Unpack(compressed, digest)
			if err != nil || string(text) == "wrong" {
				return class.Judgement{Verdict: class.Contradicted, Why: "the evidence is from another lab"}
			}
			return class.Judgement{Verdict: class.Confirmed, Points: 10}
		}
	})
	now := time.Now().UTC()
	for i, name := range pupils {
		id := fmt.Sprintf("%016x", i+1)
		require.NoError(t, r.store.Join(t.Context(), class.Student{ID: id, Name: name, Number: fmt.Sprintf("00%d", 4711+i), Group: "ABC"[i%3 : i%3+1], Joined: now.Add(-lecture), Secret: secret.Hash("x")}))
		for j, lab := range lectureCourse.Labs {
			if (i*7+j*5)%11 > 12-j || i == 20 {
				continue // not started
			}
			at := now.Add(-time.Duration((i*13+j*29)%170) * time.Minute)
			s := class.Submission{Version: class.Version, Key: secret.Key(), Lab: lab.Slug, Time: at, Exercises: map[string]class.Exercise{}, Evidence: map[string]class.Evidence{}}
			for k, x := range lab.Exercises {
				e := class.Exercise{Attempts: 1 + (i+j+k)%4, Worth: x.Worth, Hints: (i + k) % 2}
				if (i*5+j*3+k*k*2)%(9+i%5) < 9-k {
					text := fmt.Sprint(i, j, k)
					if i == 11 && j == 1 && k == 0 {
						text = "wrong"
					}
					packed, err := class.Pack([]byte(text))
					require.NoError(t, err)
					e.Passed, e.Points, e.Evidence = &at, float64(x.Worth), packed.Digest
					s.Evidence[x.ID] = packed
				}
				s.Exercises[x.ID] = e
			}
			_, _, err := r.store.Submit(t.Context(), id, s, at)
			require.NoError(t, err)
		}
	}
	return r
}

// screen sets the size and the colours of the browser's window.
func (b *browser) screen(width, height int, scheme string) {
	b.t.Helper()
	b.call("Emulation.setDeviceMetricsOverride", map[string]any{"width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 500}, nil)
	b.call("Emulation.setEmulatedMedia", map[string]any{"features": []map[string]string{{"name": "prefers-color-scheme", "value": scheme}}}, nil)
}

// TestLook draws the pages as pictures, for people to look at: DDSCTL_LOOK=/some/folder go test ./internal/class/server -run Look
func TestLook(t *testing.T) {
	folder := os.Getenv("DDSCTL_LOOK")
	if folder == "" {
		t.Skip("DDSCTL_LOOK is not set")
	}
	r := fullRoom(t)
	b := openBrowser(t)
	link := r.link
	link.Token = r.tokens.Instructor
	b.open(link.String("/"), `document.querySelector("#state")?.dataset.live`, "yes")
	for name, path := range map[string]string{
		"desk": "/", "links": "/", "student": "/student/000000000000000c",
		"projector": "/projector", "grades": "/grades",
	} {
		for _, size := range [][2]int{{390, 844}, {1366, 768}, {1920, 1080}} {
			for _, scheme := range []string{"light", "dark"} {
				b.screen(size[0], size[1], scheme)
				b.open(r.link.Server+path, `document.querySelector("#state")?.dataset.live`, "yes")
				if name == "links" {
					b.value(`document.querySelector("details.menu").open = true`)
				}
				b.draw(filepath.Join(folder, fmt.Sprintf("%s-%d-%s.png", name, size[0], scheme)))
			}
		}
	}
}

func (b *browser) draw(file string) {
	b.t.Helper()
	var picture struct{ Data string }
	b.call("Page.captureScreenshot", map[string]any{"format": "png", "captureBeyondViewport": true}, &picture)
	data, err := base64.StdEncoding.DecodeString(picture.Data)
	require.NoError(b.t, err)
	require.NoError(b.t, os.WriteFile(file, data, 0o600))
}

// fits checks on a phone and on a laptop that the page needs no sideways scrolling, and that no box scrolls or cuts its
// content, except for fields and diffs. With DDSCTL_LOOK, it draws both.
func (b *browser) fits(name string) {
	b.t.Helper()
	const isWide = `document.documentElement.scrollWidth > document.documentElement.clientWidth || innerWidth > `
	const cut = `[...document.querySelectorAll("main *:not(input, select, progress, .diff, svg)")]
		.filter((e) => getComputedStyle(e).overflow !== "visible")
		.filter((e) => e.scrollWidth > e.clientWidth || e.scrollHeight > e.clientHeight)
		.map((e) => e.cloneNode().outerHTML).join() || "nothing"`
	for _, width := range []int{360, 1280} {
		b.screen(width, 720, "light")
		if folder := os.Getenv("DDSCTL_LOOK"); folder != "" {
			b.draw(filepath.Join(folder, fmt.Sprintf("%s-%d.png", name, width)))
		}
		assert.Equal(b.t, "false", b.value(fmt.Sprint(isWide, width)), "%s at %d", name, width)
		assert.Equal(b.t, "nothing", b.value(cut), "%s at %d", name, width)
	}
}
