package reconfigure

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"slices"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// maxEdits is the number of edits that are kept for each lab.
const maxEdits = 50

// pastEdit is what a later dashboard needs to undo an edit. Neither the lab nor the file has the earlier text.
type pastEdit struct {
	// Networks are the IDs of the lab's networks. They outlast its containers, and change if it is started again.
	Networks []string `json:"networks"`

	Dir      string `json:"dir"`
	Absolute string `json:"absolute"`
	File     string `json:"file"`
	Before   []byte `json:"before"`
	After    []byte `json:"after_sha256"`
	Applied  bool   `json:"applied"`

	// Ref and Asked say what the lab ran before.
	Ref   string       `json:"ref"`
	Asked origin.Asked `json:"asked"`
}

func editsFile(project string) string {
	return filepath.Join(xdg.StateHome, "ddsctl", "edits", url.QueryEscape(project)+".json")
}

// editsOf returns the edits that were not undone since a lab was started, oldest first.
func editsOf(lab workspace.Lab) []pastEdit {
	var all []pastEdit
	text, err := userfile.ReadRegular(editsFile(lab.Name), userfile.Data)
	if err != nil || json.Unmarshal(text, &all) != nil {
		return nil
	}

	return slices.DeleteFunc(all, func(e pastEdit) bool {
		remains := func(n engine.Network) bool { return slices.Contains(e.Networks, n.ID) }
		return len(e.Networks) > 0 && !slices.ContainsFunc(lab.State.Networks, remains)
	})
}

// saveEdits replaces the edits of a lab. If that fails, only this dashboard can undo them.
func saveEdits(lab workspace.Lab, all []pastEdit) {
	file := editsFile(lab.Name)
	if len(all) == 0 {
		_ = os.Remove(file)
		return
	}

	text, err := json.Marshal(all[max(len(all)-maxEdits, 0):])
	if err == nil && os.MkdirAll(filepath.Dir(file), 0o700) == nil {
		_ = atomicfile.Put(file, 0o600, text)
	}
}

func hashOf(text []byte) []byte {
	sum := sha256.Sum256(text)
	return sum[:]
}

// remember records an edit that is about to be applied. Call applied if that has succeeded.
func (d *draft) remember() (applied func()) {
	running := d.lab.Running
	e := pastEdit{Dir: d.Copy.Dir, Absolute: d.Copy.Absolute, File: d.File, Before: d.text,
		After: hashOf(d.currentText()), Ref: running.Ref(), Asked: running.Asked().Asked}
	for _, n := range running.State.Networks {
		e.Networks = append(e.Networks, n.ID)
	}

	all := append(editsOf(running), e)
	saveEdits(running, all)
	return func() {
		all[len(all)-1].Applied = true
		saveEdits(running, all)
	}
}

// forget removes the record of an edit that has been undone.
func (d *draft) forget() {
	all := editsOf(d.lab.Running)
	for i, e := range slices.Backward(all) {
		if e.Absolute == d.Copy.Absolute && e.File == d.File && bytes.Equal(e.Before, d.text) {
			saveEdits(d.lab.Running, slices.Delete(all, i, i+1))
			return
		}
	}
}

// LastEdit returns the change that undoes the lab's last edit, whichever dashboard has made it, and whether that edit
// has failed. It returns nil if the file has changed since, or if the lab has left an edit that worked. Definition may
// be nil, because the edit can have made the files unreadable.
func (l Lab) LastEdit() (undo *trylist.Change, failed bool) {
	all := editsOf(l.Running)
	if len(all) == 0 {
		return nil, false
	}

	e := all[len(all)-1]
	d := &draft{lab: l, open: &trylist.Draft{}, text: e.Before, File: e.File}
	d.Copy.Dir, d.Copy.Absolute = e.Dir, e.Absolute
	if here, _ := filepath.Abs(e.Dir); here != e.Absolute { // the dashboard runs in another folder
		d.Copy.Dir = e.Absolute
	}

	isCurrent := func() bool { return bytes.Equal(hashOf(d.currentText()), e.After) }
	neverRan := !e.Applied && l.Running.Ref() == e.Ref
	if !isCurrent() || (l.Running.Source != e.Absolute && !neverRan) {
		return nil, false
	}

	variant := l.Running.Asked().Variant
	apply := func(ctx context.Context, out io.Writer) (_ trylist.Result, err error) {
		if d.info, err = os.Stat(d.path()); err != nil || !isCurrent() {
			return trylist.Result{}, fmt.Errorf("%s has changed since the edit, so it stays as it is", d.shownPath())
		}

		back := l.Running.Again()
		if back.Ref != e.Ref {
			back.Ref, back.Source.Asked = e.Ref, e.Asked
			back.Source.Variant = variant
		}
		return d.undoTo(ctx, out, back)
	}
	return &trylist.Change{Command: d.undoCommand(), Variant: variant, IsEdit: true, Apply: apply}, !e.Applied
}
