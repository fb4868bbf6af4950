package labenv

import "sync"

// This file keeps the end of an output.

const maxSize = 1 << 20

// TailBuffer keeps the end of what commands print. Jobs in the background may write to it at any time.
type TailBuffer struct {
	mu   sync.Mutex
	text []byte
}

func (b *TailBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.text = append(b.text, p...)
	b.text = b.text[max(0, len(b.text)-maxSize):]
	return len(p), nil
}

func (b *TailBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return string(b.text)
}

// Take returns the text and forgets it.
func (b *TailBuffer) Take() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	text := string(b.text)
	b.text = nil
	return text
}
