package roster

import (
	"archive/zip"
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// Limits of a list. They protect the program from files that unpack to much more than they seem to be.
const (
	maxRows     = 20_000
	maxColumns  = 1_000
	maxSheets   = 20
	maxUnpacked = 64 << 20 // bytes of all parts of a workbook
)

// What to do with a file that is past a limit.
const shorten = "check that it is the right file, or copy only the students into a new one"

var (
	errLarge = hint.Wrap(fmt.Errorf("the workbook is too large: the limit is %d MiB unpacked", maxUnpacked>>20), shorten)
	errRows  = hint.Wrap(fmt.Errorf("the list has more than %d lines or %d columns", maxRows, maxColumns), shorten)
)

// workbook reads the parts of an .xlsx file.
type workbook struct {
	parts  map[string]*zip.File
	left   int64 // bytes that may still be unpacked
	shared []text
	styles styles
}

// sheets returns the tables of an .xlsx file.
func sheets(file []byte) (all []table, err error) {
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return nil, fmt.Errorf("read the workbook: %w", err)
	}
	w := &workbook{parts: map[string]*zip.File{}, left: maxUnpacked}
	for _, f := range archive.File {
		w.parts[strings.TrimPrefix(f.Name, "/")] = f
	}
	if w.parts["xl/workbook.xml"] == nil {
		return nil, hint.Wrap(errors.New("the file is not an .xlsx workbook"), "save it as .xlsx or CSV")
	}
	var book struct {
		Sheets []struct {
			Name  string     `xml:"name,attr"`
			State string     `xml:"state,attr"`
			ID    []xml.Attr `xml:",any,attr"`
		} `xml:"sheets>sheet"`
	}
	var links struct {
		Links []struct {
			ID     string `xml:"Id,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
	}
	var shared struct {
		Items []text `xml:"si"`
	}
	if err := cmp.Or(w.read("xl/workbook.xml", &book), w.read("xl/_rels/workbook.xml.rels", &links),
		w.read("xl/sharedStrings.xml", &shared), w.read("xl/styles.xml", &w.styles)); err != nil {
		return nil, err
	}
	w.shared = shared.Items
	targets := map[string]string{}
	for _, l := range links.Links {
		targets[l.ID] = strings.TrimPrefix(path.Join("/xl", l.Target), "/")
		if after, ok := strings.CutPrefix(l.Target, "/"); ok {
			targets[l.ID] = after
		}
	}
	for i, s := range book.Sheets {
		t := table{sheet: s.Name}
		id := slices.IndexFunc(s.ID, func(a xml.Attr) bool { return a.Name.Local == "id" })
		switch {
		case i == maxSheets:
			return append(all, table{sheet: s.Name, unread: fmt.Sprintf("the limit is %d sheets, so those after it were not read either", maxSheets)}), nil
		case s.State == "hidden" || s.State == "veryHidden":
			t.unread = "it is hidden"
		case id >= 0:
			if t.rows, err = w.sheet(targets[s.ID[id].Value]); err != nil {
				return nil, err
			}
		}
		all = append(all, t)
	}
	return all, nil
}

// text is a string in a workbook: plain, or in pieces with different formats.
type text struct {
	Plain  string   `xml:"t"`
	Pieces []string `xml:"r>t"`
}

func (t text) String() string { return t.Plain + strings.Join(t.Pieces, "") }

func (w *workbook) open(name string) (io.ReadCloser, error) {
	part := w.parts[name]
	if part == nil {
		return nil, nil // a workbook without texts has no part for them
	}
	if part.UncompressedSize64 > uint64(max(0, w.left)) {
		return nil, errLarge
	}
	r, err := part.Open()
	if err != nil {
		return nil, fmt.Errorf("read the workbook: %s: %w", name, err)
	}
	return r, nil
}

// counted limits what is unpacked, because the size that an archive declares may be wrong.
type counted struct {
	io.Reader
	left *int64
}

func (c counted) Read(b []byte) (int, error) {
	n, err := c.Reader.Read(b)
	*c.left -= int64(n)
	if *c.left < 0 {
		return n, errLarge
	}
	return n, err
}

func (w *workbook) read(name string, into any) error {
	r, err := w.open(name)
	if r == nil || err != nil {
		return err
	}
	defer func() { _ = r.Close() }()
	if err := xml.NewDecoder(counted{r, &w.left}).Decode(into); err != nil {
		return fmt.Errorf("read the workbook: %s: %w", name, err)
	}
	return nil
}

// sheet reads one sheet row by row. It leaves out empty rows, and empty cells at the end of a row.
func (w *workbook) sheet(name string) (rows []row, err error) {
	r, err := w.open(name)
	if r == nil || err != nil {
		return nil, err
	}
	defer func() { _ = r.Close() }()
	decoder := xml.NewDecoder(counted{r, &w.left})
	for line := 0; ; {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			return rows, nil
		}
		if err != nil {
			return nil, fmt.Errorf("read the workbook: %s: %w", name, err)
		}
		start, ok := token.(xml.StartElement)
		if !ok || start.Name.Local != "row" {
			continue
		}
		var one struct {
			Number int    `xml:"r,attr"`
			Cells  []cell `xml:"c"`
		}
		if err := decoder.DecodeElement(&one, &start); err != nil {
			return nil, fmt.Errorf("read the workbook: %s: %w", name, err)
		}
		line++
		if one.Number > 0 {
			line = one.Number
		}
		var cells []string
		at := -1
		for _, c := range one.Cells {
			at = column(c.Place, at+1)
			value := w.value(c)
			if strings.TrimSpace(value) == "" {
				continue
			}
			if at >= maxColumns || len(rows) >= maxRows {
				return nil, errRows
			}
			for len(cells) <= at {
				cells = append(cells, "")
			}
			cells[at] = value
		}
		if len(cells) > 0 {
			rows = append(rows, row{line: line, cells: cells})
		}
	}
}

// cell is a cell of a sheet as it is stored.
type cell struct {
	Place string `xml:"r,attr"`
	Kind  string `xml:"t,attr"`
	Style int    `xml:"s,attr"`
	Value string `xml:"v"`
	Text  text   `xml:"is"`
}

// value returns the text of a cell. An error such as #N/A has none.
func (w *workbook) value(c cell) string {
	switch c.Kind {
	case "s":
		if i, err := strconv.Atoi(c.Value); err == nil && i >= 0 && i < len(w.shared) {
			return w.shared[i].String()
		}
		return ""
	case "inlineStr":
		return c.Text.String()
	case "", "n":
		return shown(c.Value, w.styles.format(c.Style))
	case "e":
		return ""
	}
	return c.Value
}

// column returns the index of a cell such as AB12, or next if the file does not name it.
func column(place string, next int) int {
	letters := strings.TrimRight(place, "0123456789")
	if letters == "" || len(letters) > 3 {
		return next
	}
	n := 0
	for _, r := range letters {
		if r < 'A' || r > 'Z' {
			return next
		}
		n = 26*n + int(r-'A') + 1
	}
	return n - 1
}
