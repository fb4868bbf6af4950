// Package fetch downloads files that an image needs and Debian does not package. The SHA-256 of each file is known in
// advance, so the server does not have to be trusted. The files are downloaded on the host, with its proxies and
// certificates, and kept for the next build.
//
//	files, err := fetch.Parse(list)
//	dir, err := fetch.Store{}.Get(ctx, files, nil)
//
// A list has one file per line: its SHA-256, and its address. A fragment replaces the file's name, which otherwise is the last
// part of the address: https://repo.example/tool/1.0.zip#tool.zip
package fetch

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"net/url"
	"path"
	"strings"
)

// File is an entry of a list.
type File struct {
	// Sum is the SHA-256 of its content in lower-case hexadecimal.
	Sum string
	// URL is its address, with http or https.
	URL string
	// Name is the URL's fragment, or the last element of its path if it has none.
	Name string
}

// Parse parses a list. It ignores empty lines and lines that start with #. Two files with the same name are an error.
func Parse(list []byte) ([]File, error) {
	var files []File
	seen := map[string]bool{}
	number := 0
	for line := range strings.Lines(string(list)) {
		number++
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		f, err := parseLine(line)
		if err == nil && seen[f.Name] {
			err = fmt.Errorf("duplicate file name %s", f.Name)
		}
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", number, err)
		}
		seen[f.Name] = true
		files = append(files, f)
	}
	return files, nil
}

func parseLine(line string) (File, error) {
	words := strings.Fields(line)
	if len(words) != 2 {
		return File{}, fmt.Errorf("expected a SHA-256 and a URL, found %q", line)
	}
	if sum, err := hex.DecodeString(words[0]); err != nil || len(sum) != 32 || strings.ToLower(words[0]) != words[0] {
		return File{}, fmt.Errorf("%q is not a SHA-256 in lower case", words[0])
	}
	u, err := url.Parse(words[1])
	if err != nil {
		return File{}, err
	}
	name := cmp.Or(u.Fragment, path.Base(u.Path))
	if u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || name == "." || name == ".." || strings.ContainsAny(name, `/\:`) {
		return File{}, fmt.Errorf("%q is not the address of a file", words[1])
	}
	return File{Sum: words[0], URL: words[1], Name: name}, nil
}
