package reconfigure

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// draft is a file of the user's copy, as it was before one save.
type draft struct {
	Copy labcopy.Copy
	File string

	lab  Lab
	open *trylist.Draft
	text []byte
	info fs.FileInfo
}

// Edit implements trylist.Controls.
func (l Lab) Edit(ctx context.Context, service, file string) (*trylist.Draft, error) {
	editor, err := findEditor()
	if err != nil {
		return nil, err
	}

	own, err := labcopy.Ensure(ctx, l.Definition, l.neededFor(file)...)
	if errors.Is(err, fs.ErrPermission) {
		err = hint.Wrap(err, "start the dashboard in a folder that you can write to")
	}
	if err != nil {
		return nil, err
	}

	d := &draft{Copy: own, File: file, lab: l}
	if err := d.read(); err != nil {
		return nil, fmt.Errorf("open %s: %w", d.shownPath(), err)
	}
	return &trylist.Draft{Path: d.shownPath(), Editor: editor.open(d.path(), lineOf(service, d.text)), News: own.News,
		Dir: own.Dir, Absolute: own.Absolute, File: file, Text: d.text, Info: d.info}, nil
}

// neededFor returns what a copy must have for an edit of a file to run: that file, and those of the lab's tasks.
func (l Lab) neededFor(file string) (files []string) {
	if l.Definition.Format == nil {
		return nil
	}

	if file != l.variant().Compose { // a copy gets the files of variants when they are edited
		files = append(files, l.declaredName(file))
	}
	for _, task := range l.Definition.Format.Exercises {
		if task.Edit != nil {
			files = append(files, task.Edit.Files...)
		}
	}
	return files
}

func (d *draft) path() string      { return filepath.Join(d.Copy.Absolute, d.File) }
func (d *draft) shownPath() string { return filepath.Join(d.Copy.Dir, d.File) }

// read remembers the file. A copy lacks the files of variants, so it adds one that is missing.
func (d *draft) read() error {
	folder, err := os.OpenRoot(d.Copy.Absolute)
	if err != nil {
		return err
	}
	defer folder.Close()

	if _, err := folder.Stat(d.File); errors.Is(err, fs.ErrNotExist) {
		text, err := d.lab.Definition.File(d.File)
		if err != nil {
			return err
		}
		if err := folder.WriteFile(d.File, text, 0o644); err != nil {
			return err
		}
	}

	if d.info, err = folder.Stat(d.File); err != nil {
		return err
	}
	d.text, err = userfile.ReadIn(folder.FS(), d.File, userfile.Compose)
	return err
}

// currentText returns the file's text, or nil if it cannot be read.
func (d *draft) currentText() []byte {
	text, _ := userfile.ReadRegular(d.path(), userfile.Compose)
	return text
}

// mountedLines returns the changed lines of a bind-mounted file. A lab does not contain its text, so diff misses them.
func (d *draft) mountedLines(before, after []byte) []trylist.Line {
	if d.lab.Definition == nil || !slices.Contains(allMountedFiles(d.lab.Definition), d.File) {
		return nil
	}
	return changedLines(filepath.Base(d.File), string(before), string(after))
}

// Saved implements trylist.Controls. It also counts a file that was saved unchanged, because the copy may have earlier
// edits that do not run yet.
func (l Lab) Saved(open *trylist.Draft, ago time.Duration) (trylist.Change, bool) {
	d := &draft{lab: l, open: open, text: open.Text, info: open.Info, File: open.File}
	d.Copy.Dir, d.Copy.Absolute = open.Dir, open.Absolute

	info, err := os.Stat(d.path())
	if err != nil || time.Since(info.ModTime()).Abs() < ago { // the editor is replacing it
		return trylist.Change{}, false
	}
	if info.ModTime().Equal(d.info.ModTime()) && bytes.Equal(d.currentText(), d.text) {
		return trylist.Change{}, false
	}
	d.markKnown()

	variant := d.lab.Definition.Variant
	command := "ddsctl lab apply " + quote.Path(d.Copy.Dir) + " --keep-faults"
	if variant != "" {
		command += " --variant=" + variant
	}
	undo := &trylist.Change{Command: d.undoCommand(), Variant: variant, IsEdit: true, Apply: d.undo}
	return trylist.Change{Command: command, Variant: variant, IsEdit: true, Apply: d.apply, Undo: undo}, true
}

func (d *draft) undoCommand() string { return "undo the edit of " + d.shownPath() }

// markKnown keeps the file, as it is now, from counting as a save.
func (d *draft) markKnown() {
	if info, err := os.Stat(d.path()); err == nil {
		d.open.Text, d.open.Info = d.currentText(), info
	}
}

// request returns the request that runs the copy.
func (d *draft) request() workspace.Request {
	running := d.lab.Running
	if running.Source == d.Copy.Absolute {
		return running.Again()
	}

	r := running.AgainFrom(d.Copy.Absolute)
	r.Source.Variant = running.Asked().Variant
	return r
}

func (d *draft) apply(ctx context.Context, out io.Writer) (result trylist.Result, err error) {
	ws := d.lab.Connect(out)
	defer ws.Close()

	mountedLines := d.mountedLines(d.text, d.currentText())
	applied := d.remember()
	files := d.asServicesSee()
	if err = d.parse(ctx, ws, labcopy.Programs(files)); err == nil {
		result, err = update(ctx, ws, d.lab.Definition, d.request(), mountedLines...)
	}
	if err != nil {
		result.Notes = append(result.Notes, "e corrects "+d.shownPath()+"; u undoes the edit")
		words := labcopy.EditedWords(ctx, d.lab.Definition, d.Copy.Dir, []string{d.File})
		return result, labcopy.ExplainMistake(err, files, words...)
	}

	applied()
	result.NoEffect = d.whyNoEffect(ctx)
	return result, nil
}

// whyNoEffect returns why a file that was changed leaves the design as it was, or "" if it does not.
func (d *draft) whyNoEffect(ctx context.Context) string {
	r, text := d.request(), d.currentText()
	edited, err := r.Source.Open(ctx, r.Ref)
	if err != nil || bytes.Equal(text, d.text) || fingerprint(edited) != d.lab.fingerprint {
		return ""
	}

	switch winner := d.lab.overriding(d.File); {
	case withoutComments(string(text)) == withoutComments(string(d.text)):
		return "it only changes comments or empty lines"
	case winner != "":
		return winner + " overrides it, so edit that file"
	}
	return "the nodes get the same settings as before"
}

// asServicesSee returns the places of the file in the services. A variant's file has those of the one it replaces.
func (d *draft) asServicesSee() []labcopy.File {
	files := labcopy.Files(d.lab.Definition, d.Copy.Dir, []string{d.File, d.lab.declaredName(d.File)})
	for i := range files {
		files[i].Own = d.shownPath()
	}
	return slices.Compact(files)
}

// parse returns the first syntax error in some programs. A lab that cannot be reached finds none.
func (d *draft) parse(ctx context.Context, ws *workspace.Workspace, programs []labcopy.Program) error {
	if len(programs) == 0 {
		return nil
	}
	running, err := ws.Find(ctx, d.lab.Running.Name)
	if err != nil {
		return nil
	}
	lab, err := ws.OpenLive(ctx, running)
	if err != nil {
		return nil
	}
	defer lab.Close()

	_, err = labcopy.ParseProgram(ctx, lab, programs)
	return err
}

func (d *draft) restore() (kept string, err error) {
	return labcopy.Restore(d.Copy.Absolute, d.File, d.text, d.info.Mode().Perm(), ".undone")
}

// undo restores the file, and runs the lab from where it ran before.
func (d *draft) undo(ctx context.Context, out io.Writer) (trylist.Result, error) {
	return d.undoTo(ctx, out, d.lab.Running.Again())
}

func (d *draft) undoTo(ctx context.Context, out io.Writer, back workspace.Request) (trylist.Result, error) {
	ws := d.lab.Connect(out)
	defer ws.Close()

	r := d.request()
	edited, _ := r.Source.Open(ctx, r.Ref) // the edit may have made it unreadable
	mountedLines := d.mountedLines(d.currentText(), d.text)
	kept, err := d.restore()
	d.markKnown()
	if err != nil {
		return trylist.Result{}, fmt.Errorf("restore %s: %w", d.shownPath(), err)
	}

	d.forget()
	result, err := update(ctx, ws, edited, back, mountedLines...)
	if kept != "" {
		result.Notes = append(result.Notes, "your text is in "+filepath.Join(d.Copy.Dir, kept))
	}
	return result, err
}
