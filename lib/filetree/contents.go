package filetree

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"iter"
	"os"
)

// chunkSize is how much is copied between two reports of the progress, and before an interruption is noticed.
const chunkSize = 16 << 20

// copyContents copies the data of a regular file to a new one, and leaves its holes unwritten.
func copyContents(ctx context.Context, from, to string, advance func(bytes int64)) (err error) {
	source, err := os.OpenFile(from, os.O_RDONLY|onlyRegular, 0)
	if err != nil {
		return readError{err}
	}
	defer func() { _ = source.Close() }()
	info, err := source.Stat()
	if err != nil {
		return err
	}

	target, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL|onlyRegular, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, target.Close()) }()

	if !mayHaveHoles(info) {
		return copyBytes(ctx, source, target, info.Size(), advance)
	}
	for start, end := range dataIn(source, info) {
		_, sourceErr := source.Seek(start, io.SeekStart)
		_, targetErr := target.Seek(start, io.SeekStart)
		if err := errors.Join(sourceErr, targetErr); err != nil {
			return err
		}
		if err := copyBytes(ctx, source, target, end-start, advance); err != nil {
			return err
		}
	}
	return target.Truncate(info.Size())
}

// copyBytes ends early if the source has become shorter.
func copyBytes(ctx context.Context, source, target *os.File, count int64, advance func(bytes int64)) error {
	for ; count > 0 && ctx.Err() == nil; count -= chunkSize {
		copied, err := io.CopyN(target, source, min(count, chunkSize))
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		advance(inBlocks(copied))
	}
	return ctx.Err()
}

// dataIn returns the start and the end of each part of a file that is no hole. It moves the file's offset.
func dataIn(file *os.File, info fs.FileInfo) iter.Seq2[int64, int64] {
	return func(yield func(start, end int64) bool) {
		for offset := int64(0); offset < info.Size(); {
			start, end := nextData(file, offset, info.Size())
			if start >= end || !yield(start, end) {
				return
			}
			offset = end
		}
	}
}
