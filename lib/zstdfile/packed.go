// Package zstdfile reads and writes files that may be compressed with Zstandard. Its long window suits recordings,
// whose lines are similar to each other but longer than the window of gzip.
package zstdfile

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"path/filepath"

	"github.com/klauspost/compress/zstd"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Extension ends the name of a compressed file.
const Extension = ".zst"

// magic begins a compressed file (RFC 8878).
var magic = []byte{0x28, 0xb5, 0x2f, 0xfd}

// Open opens a file that the user has named, and unpacks it if it is compressed. The limit applies to both sizes.
func Open(name string, limit userfile.Limit) (io.ReadCloser, error) {
	file, err := userfile.Open(name, limit)
	if err != nil {
		return nil, err
	}
	return Unpack(name, file, limit)
}

// Unpack is like Open for a file that is open already. It closes the file if it fails.
func Unpack(name string, file io.ReadCloser, limit userfile.Limit) (io.ReadCloser, error) {
	buffered := bufio.NewReader(file)
	// Peek forgets an error, but a file that cannot be read fails again in the first Read.
	if start, _ := buffered.Peek(len(magic)); !bytes.Equal(start, magic) {
		return opened{buffered, file}, nil
	}
	// Without concurrency, the decoder starts no goroutine and need not be closed.
	unpacked, err := zstd.NewReader(buffered, zstd.WithDecoderConcurrency(1))
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return opened{userfile.Reader(name, unpacked, limit), file}, nil
}

type opened struct {
	io.Reader
	io.Closer
}

// Append returns a compressor that passes each Write on to w at once, so that a file that is cut off loses only the
// last one. Close ends the stream, and leaves w open.
func Append(w io.Writer) (io.WriteCloser, error) {
	const window = 1 << 20 // a larger one costs memory, and gains little
	compressor, err := zstd.NewWriter(w, zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(window))
	if err != nil {
		return nil, err
	}
	return flushing{compressor}, nil
}

type flushing struct{ *zstd.Encoder }

func (f flushing) Write(p []byte) (int, error) {
	n, err := f.Encoder.Write(p)
	if err != nil {
		return n, err
	}
	return n, f.Flush()
}

// Write calls write with w, or with a compressor in front of w if the file's name has the Extension.
func Write(name string, w io.Writer, write func(io.Writer) error) error {
	if filepath.Ext(name) != Extension {
		return write(w)
	}
	compressor, err := zstd.NewWriter(w, zstd.WithEncoderLevel(zstd.SpeedBestCompression))
	if err != nil {
		return err
	}
	return errors.Join(write(compressor), compressor.Close())
}
