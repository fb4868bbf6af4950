package client

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/runtime/control"
)

// The CSV file of a workload can be larger than a message. Such a file travels in pieces, and the message that it
// belongs to contains only its digest.
const (
	methodPutRows = "traffic.put-rows"
	methodGetRows = "traffic.get-rows"
	pieceSize     = 1 << 20
)

// piece is the argument of methodPutRows.
type piece struct {
	Digest string `json:"digest"`
	Offset int    `json:"offset"`
	Text   []byte `json:"text"` // not a string, because it can end inside a character
}

func digestOf(text string) string {
	hash := sha256.New()
	_, _ = io.Copy(hash, strings.NewReader(text)) // neither can fail
	return hex.EncodeToString(hash.Sum(nil))
}

// rowFiles holds large CSV files by their digests. It is safe for concurrent use.
type rowFiles struct {
	mu       sync.Mutex
	whole    map[string]string
	arriving map[string][]byte
}

// add keeps a file, and returns its digest.
func (f *rowFiles) add(text string) string {
	f.mu.Lock()
	defer f.mu.Unlock()
	for digest, known := range f.whole {
		if known == text {
			return digest
		}
	}
	if f.whole == nil {
		f.whole = map[string]string{}
	}
	digest := digestOf(text)
	f.whole[digest] = text
	return digest
}

// get returns a file that was added, or whose pieces have all arrived.
func (f *rowFiles) get(digest string) (text string, found bool) {
	f.mu.Lock()
	text, found = f.whole[digest]
	arrived := f.arriving[digest]
	delete(f.arriving, digest)
	f.mu.Unlock()
	if !found && arrived != nil {
		text = string(arrived)
		found = f.add(text) == digest
	}
	return text, found
}

// keepOnly forgets the files that no workload uses any more.
func (f *rowFiles) keepOnly(digests []string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for digest := range f.whole {
		if !slices.Contains(digests, digest) {
			delete(f.whole, digest)
		}
	}
}

// putPiece adds the next piece of a file. It skips one that it has already, from an earlier or a concurrent call.
func (f *rowFiles) putPiece(_ context.Context, p piece) (struct{}, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.arriving == nil {
		f.arriving = map[string][]byte{}
	}
	if p.Offset == len(f.arriving[p.Digest]) {
		f.arriving[p.Digest] = append(f.arriving[p.Digest], p.Text...)
	}
	return struct{}{}, nil
}

// sendPieces streams a file.
func (f *rowFiles) sendPieces(_ context.Context, digest string, emit func(any) error) error {
	text, found := f.get(digest)
	if !found {
		return errUnknownRows()
	}
	for offset := 0; offset < len(text); offset += pieceSize {
		if err := emit([]byte(text[offset:min(offset+pieceSize, len(text))])); err != nil {
			return err
		}
	}
	return nil
}

func errUnknownRows() error {
	return &control.Error{Code: control.CodeArguments, Text: "the traffic client does not have the whole CSV file",
		Hint: "another command may have replaced the workload: try again"}
}

// putRows sends a file to the traffic client, and returns its digest.
func (c *Client) putRows(ctx context.Context, text string) (string, error) {
	digest := c.rows.add(text)
	for offset := 0; offset < len(text); offset += pieceSize {
		next := piece{Digest: digest, Offset: offset, Text: []byte(text[offset:min(offset+pieceSize, len(text))])}
		if err := c.to.Call(ctx, methodPutRows, next, nil); err != nil {
			return "", fmt.Errorf("send the CSV file: %w", err)
		}
	}
	return digest, nil
}

// getRows returns a file of the traffic client. It fetches each file only once.
func (c *Client) getRows(ctx context.Context, digest string) (string, error) {
	if text, found := c.rows.get(digest); found {
		return text, nil
	}
	var text strings.Builder
	for item, err := range c.to.Stream(ctx, methodGetRows, digest) {
		var next []byte
		if err == nil {
			err = json.Unmarshal(item, &next)
		}
		if err != nil {
			return "", fmt.Errorf("fetch the CSV file: %w", err)
		}
		text.Write(next)
	}
	c.rows.add(text.String())
	return text.String(), nil
}
