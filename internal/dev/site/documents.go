package main

import (
	"bytes"
	"errors"
	"io/fs"
	"path"
	"regexp"
)

// documents returns the manual with its pictures.
func documents(root fs.FS) (files, error) {
	site := files{}
	for _, pattern := range []string{
		"*.md", "docs/*.md", "docs/*/*.md", "images/*/README.md", "docs/*.png", "docs/*.gif", "docs/*.svg",
		"docs/*/*.png", "docs/*/*.svg",
	} {
		names, err := fs.Glob(root, pattern)
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			if site[name], err = fs.ReadFile(root, name); err != nil {
				return nil, err
			}
			if path.Ext(name) == ".md" {
				site[name] = fromGitHub(site[name])
			}
		}
	}
	if site[homePage] == nil {
		return nil, errors.New("there is no README.md here: run `make site` in the root of the repository")
	}
	return site, nil
}

var (
	fencedBlock = regexp.MustCompile("(?ms)^````.*?^````$|^```.*?^```$")
	namedBlock  = regexp.MustCompile("\\A(```+\\w+) (\\S.*)")
	nestedItem  = regexp.MustCompile(`(?m)^  - `)
	tableRow    = regexp.MustCompile(`(?m)^\|.*`)
	codeSpan    = regexp.MustCompile("`[^`\n]+`")
)

// fromGitHub translates what the generator reads differently from GitHub: the name of a file after a block's language,
// nested lists, and escapes.
func fromGitHub(page []byte) []byte {
	var translated []byte
	end := 0
	for _, block := range fencedBlock.FindAllIndex(page, -1) {
		translated = append(translated, proseFromGitHub(page[end:block[0]])...)
		translated = append(translated, namedBlock.ReplaceAll(page[block[0]:block[1]], []byte(`$1 title="$2"`))...)
		end = block[1]
	}
	return append(translated, proseFromGitHub(page[end:])...)
}

func proseFromGitHub(text []byte) []byte {
	text = nestedItem.ReplaceAll(text, []byte("    - "))
	text = bytes.ReplaceAll(text, []byte(`\<`), []byte("&lt;"))
	return tableRow.ReplaceAllFunc(text, func(row []byte) []byte {
		return codeSpan.ReplaceAllFunc(row, func(code []byte) []byte {
			return bytes.ReplaceAll(code, []byte(`\|`), []byte("|"))
		})
	})
}

var link = regexp.MustCompile(`\]\(([^()\s:#]+)(#[^()\s]*)?\)`)

// relink leads links to a folder to its README, and links to what the site does not have to the repository.
func (site files) relink(r repository) {
	for name, content := range site {
		if path.Ext(name) != ".md" {
			continue
		}
		site[name] = link.ReplaceAllFunc(content, func(found []byte) []byte {
			parts := link.FindStringSubmatch(string(found))
			switch target := path.Join(path.Dir(name), parts[1]); {
			case site[target] != nil:
				return found
			case site[target+"/README.md"] != nil:
				return []byte("](" + path.Join(parts[1], "README.md") + parts[2] + ")")
			default:
				return []byte("](" + r.files() + target + parts[2] + ")")
			}
		})
	}
}
