package lock

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"runtime"
)

// Windows differs in two ways. It cannot remove an open file, so a released lock leaves an empty one. And the lock
// covers the first byte of the file, which nobody can read or write then, so the holder is recorded after it.
const onWindows = runtime.GOOS == "windows"

func holderOffset() int64 {
	if onWindows {
		return 1
	}
	return 0
}

// discard removes the traces of a lock that this process holds.
func discard(path string) error {
	if onWindows {
		return os.Truncate(path, 0)
	}
	return os.Remove(path)
}

// isDiscarded reports whether an existing file is what discard leaves.
func isDiscarded(info os.FileInfo) bool { return onWindows && info.Size() == 0 }

func writeHolder(path string, text []byte) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_TRUNC, 0)
	if err != nil {
		return err
	}
	_, err = file.WriteAt(text, holderOffset())
	return errors.Join(err, file.Close())
}

func readHolder(path string) Holder {
	file, err := os.Open(path)
	if err != nil {
		return Holder{}
	}
	defer func() { _ = file.Close() }()
	const maxSize = 1 << 16
	var h Holder
	if json.NewDecoder(io.NewSectionReader(file, holderOffset(), maxSize)).Decode(&h) != nil {
		return Holder{} // it is being written at this moment
	}
	return h
}
