package reduce

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math/bits"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// Part identifies a partial result by its shards: from From up to, but not including, To.
type Part struct{ From, To int }

// String returns the part's name, for example 0-4.
func (p Part) String() string { return fmt.Sprintf("%d-%d", p.From, p.To) }

// Mapped reports whether the part is mapped from a shard and not merged from other parts.
func (p Part) Mapped() bool { return p.To-p.From == 1 }

// halves returns the two parts from which a balanced tree merges this one. The size of the first one is a power of two,
// so that runs of all lengths have the same small parts.
func (p Part) halves() (first, second Part) {
	middle := p.From + 1<<(bits.Len(uint(p.To-p.From-1))-1)
	return Part{p.From, middle}, Part{middle, p.To}
}

// parsePart parses the name of a part.
func parsePart(name string) (Part, error) {
	from, to, ok := strings.Cut(name, "-")
	a, errA := strconv.Atoi(from)
	b, errB := strconv.Atoi(to)
	p := Part{a, b}
	if !ok || errors.Join(errA, errB) != nil || a < 0 || b <= a || p.String() != name {
		return Part{}, fmt.Errorf("%q is not the name of a part", name)
	}
	return p, nil
}

// Shard is a piece of the input: a file, or a section of it in bytes.
type Shard struct {
	File   string `json:"file"`
	Offset int64  `json:"offset"`
	Size   int64  `json:"size"`
}

// MaxShards is the maximum number of shards in a run.
const MaxShards = 1000

// Cut divides the input. It splits a file between lines into n shards of about the same size. In a folder, each file is
// a shard, in the order of the names. Files whose names start with a dot are still being written, and are ignored.
func Cut(input string, n int) ([]Shard, error) {
	info, err := os.Stat(input)
	if err != nil {
		return nil, err
	}
	if info.IsDir() {
		return cutFolder(input)
	}
	n = max(1, min(n, MaxShards))
	f, err := os.Open(input)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }()
	var shards []Shard
	from := int64(0)
	for i := 1; i <= n; i++ {
		to, err := lineAt(f, info.Size()*int64(i)/int64(n), info.Size())
		if err != nil {
			return nil, err
		}
		if to > from {
			shards = append(shards, Shard{input, from, to - from})
			from = to
		}
	}
	if len(shards) == 0 {
		return nil, fmt.Errorf("%s is empty", input)
	}
	return shards, nil
}

func cutFolder(folder string) ([]Shard, error) {
	files, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	var shards []Shard
	for _, entry := range files {
		info, err := entry.Info()
		if errors.Is(err, os.ErrNotExist) || err == nil && (!info.Mode().IsRegular() || strings.HasPrefix(info.Name(), ".")) {
			continue
		}
		if err != nil {
			return nil, err
		}
		shards = append(shards, Shard{filepath.Join(folder, info.Name()), 0, info.Size()})
	}
	if len(shards) == 0 || len(shards) > MaxShards {
		return nil, fmt.Errorf("%s has %d files, but it must have from 1 to %d", folder, len(shards), MaxShards)
	}
	return shards, nil
}

// lineAt returns the offset of the first line that starts at or after the given offset, or the end of the file.
func lineAt(f io.ReaderAt, offset, size int64) (int64, error) {
	if offset == 0 || offset >= size {
		return min(offset, size), nil
	}
	rest, err := bufio.NewReader(io.NewSectionReader(f, offset-1, size-offset+1)).ReadString('\n')
	if err != nil && !errors.Is(err, io.EOF) {
		return 0, err
	}
	return offset - 1 + int64(len(rest)), nil
}
