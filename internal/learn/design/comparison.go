package design

import (
	"bytes"
	"cmp"
	"context"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html/template"
	"io"
	"os"
	"path"
	"path/filepath"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/labs/code/export"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/tui/blueprint"
)

// These files in the folder of a reference have its output of --once -o json, without --round and with the round that
// changes a requirement.
const (
	figuresFile       = "figures.json"
	changeFiguresFile = "figures-change.json"
)

//go:embed comparison.html
var comparisonPage string

// column is a design on the page that compares them.
type column struct {
	Name, About, Bill string
	Cost              int
	Picture           string // SVG in base64
	Result            Result
	Files             map[string]string
}

func newColumn(name string, d design) (column, error) {
	var svg bytes.Buffer
	err := blueprint.Draw(&svg, d.graph("Services"))
	picture := base64.StdEncoding.EncodeToString(svg.Bytes())
	return column{Name: name, Bill: d.bill(), Cost: d.cost(), Picture: picture}, err
}

// graph returns the services, with the links that their configurations name.
func (d design) graph(title string) export.Graph {
	const users = "the users"
	g := export.Graph{Title: title, Nodes: []export.Node{{Name: users, Nodes: 1, Outside: true}}}
	for _, front := range d.fronts() {
		g.Links = append(g.Links, export.Link{From: users, To: front})
	}
	for _, s := range d.services {
		g.Nodes = append(g.Nodes, export.Node{Name: s.name, Kind: s.part.Name, Nodes: s.replicas})
		for _, other := range d.services {
			peers := s.part.Name == other.part.Name && other.names(s.name)
			if s.names(other.name) && !peers {
				g.Links = append(g.Links, export.Link{From: s.name, To: other.name})
			}
		}
	}
	return g
}

// Measured returns the result of an objective of a round.
func (c column) Measured(round, objective string) Objective {
	for _, r := range c.Result.Rounds {
		for _, o := range r.Objectives {
			if r.ID == round && o.Text == objective {
				return o
			}
		}
	}
	return Objective{Verdict: expect.Unknown, Detail: "not measured"}
}

func (b *Brief) references(ctx context.Context) (columns []column, err error) {
	known, err := b.Examples()
	if err != nil {
		return nil, err
	}
	for _, e := range known.References {
		c, err := b.reference(ctx, e)
		if err != nil {
			return nil, fmt.Errorf("read the reference design %s: %w", e.Folder, err)
		}
		columns = append(columns, c)
	}
	return columns, nil
}

func (b *Brief) reference(ctx context.Context, e Example) (c column, err error) {
	in := compose.Input{Dir: filepath.Join(b.Source, e.Folder)}
	files, err := b.filesOf(e)
	if err == nil && b.Source == labs.SourceCatalogue {
		in.Dir = path.Join(b.Source, e.Folder)
		in.FS, err = b.Subfolder(e.Folder)
	}
	if err != nil {
		return c, err
	}
	d, err := b.read(ctx, in)
	if err != nil {
		return c, err
	}
	if c, err = newColumn(path.Base(e.Folder), d); err == nil && files[figuresFile] != "" {
		err = json.Unmarshal([]byte(files[figuresFile]), &c.Result)
	}
	if err == nil && files[changeFiguresFile] != "" {
		var change Result
		err = json.Unmarshal([]byte(files[changeFiguresFile]), &change)
		c.Result.Rounds = append(c.Result.Rounds, change.Rounds...)
	}
	delete(files, figuresFile)
	delete(files, changeFiguresFile)
	c.About, c.Files = e.About, files
	return c, err
}

// writeComparison writes the page, and returns its path. That is outside the learner's folder, which may be published.
// It has only the rounds that the learner's design has passed, so it does not show who survives a changed requirement.
func (b *Brief) writeComparison(own column, references []column) (string, error) {
	name, rounds := b.Slug, b.Rounds()[:b.originalRounds()]
	if own.Result.Rounds[0].ID == b.Format.Design.Change {
		name, rounds = name+"-change", b.Rounds()[len(rounds):]
	}
	file := filepath.Join(xdg.StateHome, "ddsctl", "designs", name+".html")
	columns := append([]column{own}, references...)
	page, err := template.New("").Parse(comparisonPage)
	if err := cmp.Or(err, os.MkdirAll(filepath.Dir(file), 0o700)); err != nil {
		return "", err
	}
	return file, atomicfile.Write(file, 0o600, func(w io.Writer) error {
		return page.Execute(w, map[string]any{"Title": b.Title, "Rounds": rounds, "Designs": columns})
	})
}
