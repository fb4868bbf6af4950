package producer

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Limits of a record that the reader sends.
const (
	maxFields   = 4 << 10 // bytes
	sendTimeout = 8 * time.Second
)

var validName = lazyre.New(`^[\pL\pN-]{1,100}$`)

// sendNamed sends one record with a name, and responds when it is acknowledged. The body can have more fields.
func (p *Producer) sendNamed(w http.ResponseWriter, r *http.Request) {
	name := r.URL.Query().Get("name")
	key := cmp.Or(r.URL.Query().Get("key"), name)
	value, err := namedValue(name, key, http.MaxBytesReader(w, r.Body, maxFields))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}

	// The client may hold a record for longer than its context, so the wait has a limit of its own.
	ctx, cancel := context.WithTimeout(r.Context(), sendTimeout)
	defer cancel()
	record, result := &kgo.Record{Key: []byte(key), Value: value}, make(chan error, 1)
	p.noteSent(name, key)
	p.client.TryProduce(context.WithoutCancel(ctx), record, func(_ *kgo.Record, err error) { result <- err })

	select {
	case err = <-result:
	case <-ctx.Done():
		http.Error(w, name+" is not acknowledged yet, and still waits for the brokers", http.StatusGatewayTimeout)
		return
	}
	if err != nil {
		p.options.ItemLog.Note(name, "failed", err.Error())
		http.Error(w, fmt.Sprintf("send %s: %v", name, err), http.StatusBadGateway)
		return
	}
	_, _ = fmt.Fprintf(w, "%s is in partition %d of %s, at offset %d\n",
		name, record.Partition, record.Topic, record.Offset)
}

// namedValue returns the value of a named record. It has a source of its own, so no audit counts it.
func namedValue(name, key string, body io.Reader) ([]byte, error) {
	if !validName.MatchString(name) {
		return nil, errors.New("name must have 1 to 100 letters, digits and hyphens, as in /send?name=anna-1")
	}
	var fields map[string]any
	if err := json.NewDecoder(body).Decode(&fields); err != nil && !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("the body must be empty or a JSON object: %w", err)
	}

	now := time.Now()
	source := fmt.Sprintf("%s-%d", name, now.UnixNano())
	value := map[string]any{"source": source, "number": 1, "name": name, "key": key, "sent": now}
	maps.Copy(value, fields)
	return json.Marshal(value)
}

// noteSent logs a record if it has a name.
func (p *Producer) noteSent(name, key string) {
	if name != "" {
		p.options.ItemLog.Note(name, "sent", fmt.Sprintf("to %s, with the key %s", p.options.Topic, key))
	}
}
