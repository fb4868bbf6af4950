package picture

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/image/font"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// fonts finds letters that Go Mono does not have, such as Chinese ones and emoji, in the fonts of the machine.
type fonts struct {
	folders []string
	files   []string           // nil if they were not looked for
	read    map[string]outline // by file, also those that cannot be used
}

// outline is a font with its letters in the size of a picture.
type outline struct {
	font *sfnt.Font
	face font.Face
	file *os.File
}

// maxFontFiles limits how many files are tried for a letter that no font has.
const maxFontFiles = 500

// preferred are parts of the names of fonts that have many of these letters.
var preferred = []string{"mono", "cjk", "wqy", "pingfang", "hiragino", "msyh", "gothic", "malgun", "symbol", "emoji", "unicode"}

// styles are parts of the names of fonts that are only used if there is no other one.
var styles = []string{"bold", "black", "heavy", "light", "thin", "italic", "oblique", "serif"}

// find returns a font with a letter, or false if the machine has none.
func (f *fonts) find(r rune) (font.Face, bool) {
	if f.files == nil {
		f.files, f.read = fontFiles(f.folders), map[string]outline{}
	}
	for _, name := range f.files {
		o, known := f.read[name]
		if !known {
			o, _ = readFont(name)
			f.read[name] = o
		}
		if o.has(r) {
			return o.face, true
		}
	}
	return nil, false
}

// close closes the files of the fonts. A later find opens them again.
func (f *fonts) close() {
	for _, o := range f.read {
		_ = o.file.Close() // it was only read, or is nil
	}
	clear(f.read)
}

// has reports whether a font has the outline of a letter. Coloured letters have none.
func (o outline) has(r rune) bool {
	if o.font == nil {
		return false
	}
	var buffer sfnt.Buffer
	at, err := o.font.GlyphIndex(&buffer, r)
	if err != nil || at == 0 {
		return false
	}
	lines, err := o.font.LoadGlyph(&buffer, at, fixed.I(scale), nil)
	return err == nil && len(lines) > 0
}

// fontFiles returns the fonts below some folders, the best ones first.
func fontFiles(folders []string) []string {
	files := []string{}
	for _, folder := range folders {
		_ = filepath.WalkDir(folder, func(name string, entry fs.DirEntry, err error) error {
			if err != nil || len(files) >= maxFontFiles {
				return fs.SkipDir
			}
			if slices.Contains([]string{".ttf", ".ttc", ".otf", ".otc"}, strings.ToLower(filepath.Ext(name))) && !entry.IsDir() {
				files = append(files, name)
			}
			return nil
		})
	}
	rank := func(name string) int {
		name = strings.ToLower(filepath.Base(name))
		rank := slices.IndexFunc(preferred, func(part string) bool { return strings.Contains(name, part) })
		if rank < 0 {
			rank = len(preferred)
		}
		if slices.ContainsFunc(styles, func(part string) bool { return strings.Contains(name, part) }) {
			rank += len(preferred) + 1
		}
		return rank
	}
	slices.SortStableFunc(files, func(a, b string) int { return cmp.Or(rank(a)-rank(b), strings.Compare(a, b)) })
	return files
}

// readFont reads the first font in a file; the others are variants of it. The file remains open, because most letters are never needed.
func readFont(name string) (o outline, err error) {
	file, err := os.Open(name)
	if err != nil {
		return o, err
	}
	defer func() {
		if err != nil {
			_ = file.Close()
		}
	}()
	all, err := opentype.ParseCollectionReaderAt(file)
	if err != nil {
		return o, err
	}
	first, err := all.Font(0)
	if err != nil {
		return o, err
	}
	f, err := sized(first, letterSize)
	return outline{first, f, file}, err
}

// inset returns the distance from the left edge at which a letter is in the middle of its cells.
func inset(f font.Face, r rune) int {
	advance, _ := f.GlyphAdvance(r)
	return max((fixed.I(cell.Width(string(r))*scale)-advance).Round()/2, 0)
}
