package lecture

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labtest"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// room is a lecture without a terminal, a network or an engine.
type room struct {
	*lecture
	*part     // the first one
	t         *testing.T
	arguments []string
	clock     time.Time
	page      http.Handler
	play      func(context.Context, *recording.Recorder, labtest.Cue) error
}

func (r *room) Play(ctx context.Context, _ lesson.Step, name string, to *recording.Recorder, cue labtest.Cue) error {
	to.Begin(name)
	return r.play(ctx, to, cue)
}

func (r *room) Start(context.Context) error { return nil }

// newRoom returns a lecture with the arguments of the command.
func newRoom(t *testing.T, arguments ...string) *room {
	r := &room{t: t, arguments: arguments, clock: time.Now()}
	var err error
	r.lecture, err = newLecture(r.selections(arguments), "", r.time)
	require.NoError(t, err)
	require.NoError(t, r.useBuiltInRecordings(t.Context()))
	return r.opened()
}

// aloneIn returns the recorded lesson of a lab.
func aloneIn(t *testing.T, slug string) *room {
	r := &room{t: t, clock: time.Now()}
	var err error
	r.lecture, err = newRecordedLesson(t.Context(), slug, r.time)
	require.NoError(t, err)
	return r.opened()
}

func (r *room) time() time.Time { return r.clock }

func (r *room) selections(arguments []string) (chosen []selection) {
	opened := map[string]*labs.Lab{}
	for _, argument := range arguments {
		ref, question := splitQuestion(r.t.Context(), argument, false)
		if opened[ref] == nil {
			lab, err := labs.Open(r.t.Context(), ref, labs.Options{})
			require.NoError(r.t, err)
			opened[ref] = lab
		}

		lab := opened[ref]
		steps := lesson.Of(lab.Guide(), lab.Format)
		chosen = append(chosen, selection{lab: lab, steps: steps, live: r, question: question})
	}
	return chosen
}

func (r *room) opened() *room {
	r.part = r.parts[0]
	r.address = "http://127.0.0.1:7070"
	r.page = r.hall.Handler()
	r.t.Cleanup(r.working.Wait)
	return r
}

// roomOn returns a lecture on one question, whose first vote is open.
func roomOn(t *testing.T, slug, id string) *room {
	r := newRoom(t, slug+"/"+id)
	r.keys(enter)
	return r
}

func roomAt(t *testing.T, id string) *room { return roomOn(t, "sharded-redis", id) }

func (r *room) withoutEngine() *room {
	r.started.Store(new(errors.New("no engine")))
	return r
}

// keys presses keys without haste.
func (r *room) keys(keys ...string) {
	sequences := map[string]string{
		enter: "\r", back: "\x1b[5~", up: "\x1b[A", down: "\x1b[B", erase: "\x7f", interrupt: "\x03",
	}
	for _, key := range keys {
		r.clock = r.clock.Add(doublePress)
		r.press(r.t.Context(), cmp.Or(sequences[key], key))
	}
}

func (r *room) wait(d time.Duration) {
	r.clock = r.clock.Add(d)
	r.working.Wait()
	r.follow(r.t.Context())
}

func (r *room) screen() string {
	r.drawDiagram()
	return r.slide(r.t.Context()).Draw().Encode(&cell.Palette{Plain: true})
}

func (r *room) shows(patterns ...string) {
	r.t.Helper()
	for _, pattern := range patterns {
		assert.Regexp(r.t, pattern, r.screen())
	}
}

// watch plays the recording of the item on display, and returns its captions.
func (r *room) watch() (captions []string) {
	r.keys("p")
	require.NotNil(r.t, r.run, "there is no recording")
	for r.run != nil {
		captions = append(captions, r.slide(r.t.Context()).Caption)
		r.wait(time.Second / 2)
	}
	return slices.DeleteFunc(slices.Compact(captions), func(caption string) bool { return caption == "" })
}

type phone struct {
	room   *room
	cookie string
	Poll   string
}

func (r *room) join() *phone {
	p := &phone{room: r}
	p.cookie = p.send("GET", "/", "").Header().Get("Set-Cookie")
	p.state()
	return p
}

func (p *phone) send(method, path, body string) *httptest.ResponseRecorder {
	request, response := httptest.NewRequest(method, path, strings.NewReader(body)), httptest.NewRecorder()
	request.Header.Set("Cookie", p.cookie)
	p.room.page.ServeHTTP(response, request)
	return response
}

func (p *phone) state() string {
	body := p.send("GET", "/state", "").Body
	require.NoError(p.room.t, json.Unmarshal(body.Bytes(), p))
	return body.String()
}

// vote returns the status and the body of the response.
func (p *phone) vote(text string) string {
	response := p.send("PUT", "/vote?poll="+url.QueryEscape(p.Poll), text)
	return fmt.Sprint(response.Code, " ", response.Body)
}

func (r *room) votes(n int, text string) {
	for range n {
		require.Regexp(r.t, "^200 ", r.join().vote(text))
	}
}
