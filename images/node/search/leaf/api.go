package leaf

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/ddsctl/ddsctl/images/node/search/index"
)

// Header is the response header with the name of the leaf.
const Header = "X-Leaf"

// PostingsType is the media type of encoded index.Postings.
const PostingsType = "application/vnd.ddsctl.postings"

// Status is the status of a leaf.
type Status struct {
	Leaf string `json:"leaf"`
	// Holding is nil if the leaf does not hold anything yet.
	Holding *index.Holding `json:"holding"`
	Size    index.Size     `json:"size"`
}

const (
	limitDefault = 10
	maxLimit     = 100
)

// Handler returns the leaf's API.
func (l *Leaf) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprintln(w, "ok") })
	mux.Handle("GET /metrics", promhttp.HandlerFor(l.registry, promhttp.HandlerOpts{}))
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) { l.reply(w, l.status(l.index.Load())) })
	mux.HandleFunc("PUT /hold", l.hold)
	mux.HandleFunc("GET /search", l.search)
	mux.HandleFunc("GET /postings", l.word)
	mux.HandleFunc("GET /documents", l.documents)
	return mux
}

func (l *Leaf) status(x *index.Index) Status {
	s := Status{Leaf: l.options.Name}
	if x != nil {
		holding := x.Holding()
		s.Holding, s.Size = &holding, x.Size()
	}
	return s
}

func (l *Leaf) reply(w http.ResponseWriter, value any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set(Header, l.options.Name)
	_ = json.NewEncoder(w).Encode(value) // the client has disconnected and needs no response
}

func (l *Leaf) refuse(w http.ResponseWriter, code int, err error) {
	w.Header().Set(Header, l.options.Name)
	http.Error(w, err.Error(), code)
}

// codeGone is recorded if the client has disconnected; it is never sent.
const codeGone = 499

// answered reports whether err is nil. If it is not, answered responds with the matching status code.
func (l *Leaf) answered(w http.ResponseWriter, err error) bool {
	switch {
	case err == nil:
		return true
	case errors.Is(err, index.ErrNotHeld):
		l.refuse(w, http.StatusConflict, err)
	default:
		l.refuse(w, codeGone, err)
	}
	return false
}

func (l *Leaf) hold(w http.ResponseWriter, r *http.Request) {
	var holding index.Holding
	decoder := json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<20))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&holding); err != nil {
		l.refuse(w, http.StatusBadRequest, fmt.Errorf("what to hold: %w", err))
		return
	}
	x, err := l.Hold(holding)
	if err != nil {
		l.refuse(w, http.StatusInternalServerError, err)
		return
	}
	l.reply(w, l.status(x))
}

// held returns the index. If there is none yet, it responds with an error and returns false.
func (l *Leaf) held(w http.ResponseWriter, what string) (*index.Index, bool) {
	l.requests.WithLabelValues(what).Inc()
	x := l.index.Load()
	if x == nil {
		l.refuse(w, http.StatusConflict, errors.New("this leaf does not hold anything yet: the root assigns its part"))
	}
	return x, x != nil
}

func (l *Leaf) search(w http.ResponseWriter, r *http.Request) {
	x, ok := l.held(w, "search")
	if !ok {
		return
	}
	q := r.URL.Query()
	words, err := index.Question(q.Get("q"))
	if err != nil {
		l.refuse(w, http.StatusBadRequest, err)
		return
	}
	part, err := shard(q)
	if err != nil {
		l.refuse(w, http.StatusBadRequest, err)
		return
	}
	limit, err := limitOf(q)
	if err != nil {
		l.refuse(w, http.StatusBadRequest, err)
		return
	}
	done, err := l.work(r.Context(), effort{words: len(words), bytes: x.Bytes(part)})
	if err != nil {
		l.answered(w, err)
		return
	}
	defer done()
	found, err := x.Search(words, part, limit)
	if l.answered(w, err) {
		l.reply(w, found)
	}
}

func shard(q url.Values) (index.Shard, error) {
	if q.Get("shard") == "" {
		return index.Whole, nil
	}
	return index.ParseShard(q.Get("shard"))
}

// limitOf returns how many hits a query requests with ?limit=N: from 0 to 100; the default is 10.
func limitOf(q url.Values) (int, error) {
	text := q.Get("limit")
	if text == "" {
		return limitDefault, nil
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 0 || n > maxLimit {
		return 0, fmt.Errorf("limit must be a number from 0 to %d, not %q", maxLimit, text)
	}
	return n, nil
}

func (l *Leaf) word(w http.ResponseWriter, r *http.Request) {
	x, ok := l.held(w, "postings")
	if !ok {
		return
	}
	words, err := index.Question(r.URL.Query().Get("word"))
	if err != nil || len(words) != 1 {
		l.refuse(w, http.StatusBadRequest, errors.New("give exactly one word, for example ?word=light"))
		return
	}
	done, err := l.work(r.Context(), effort{words: 1})
	if err != nil {
		l.answered(w, err)
		return
	}
	defer done()
	list, err := x.Word(words[0])
	if !l.answered(w, err) {
		return
	}
	w.Header().Set("Content-Type", PostingsType)
	w.Header().Set(Header, l.options.Name)
	_, _ = w.Write(list.Encode())
}

func (l *Leaf) documents(w http.ResponseWriter, r *http.Request) {
	x, ok := l.held(w, "documents")
	if !ok {
		return
	}
	texts := r.URL.Query()["number"]
	if len(texts) == 0 || len(texts) > maxLimit {
		l.refuse(w, http.StatusBadRequest, fmt.Errorf("give 1 to %d document numbers, for example ?number=1&number=2", maxLimit))
		return
	}
	numbers := make([]uint32, len(texts))
	for i, text := range texts {
		n, err := strconv.ParseUint(text, 10, 32)
		if err != nil {
			l.refuse(w, http.StatusBadRequest, fmt.Errorf("%q is not a document number", text))
			return
		}
		numbers[i] = uint32(n)
	}
	done, err := l.work(r.Context(), effort{})
	if err != nil {
		l.answered(w, err)
		return
	}
	defer done()
	documents, err := x.Documents(numbers)
	if l.answered(w, err) {
		l.reply(w, documents)
	}
}
