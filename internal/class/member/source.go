package member

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// AnnounceWork tells a student who joins a class what the instructor will get.
func AnnounceWork(con *console.Console) {
	con.Say("your instructor sees your results in all labs, and the files that you edit for each task")
}

// AnnounceSource tells a student of a class that the instructor will get the program in a folder.
func AnnounceSource(con *console.Console, dir string) {
	if m, err := client.LoadMember(File()); err == nil {
		con.Say("the source in %s is submitted to %s with each stage, passed or not, without hidden files",
			dir, m.Class)
	}
}

// AnnounceTask tells a student of a class which files the instructor will get for an exercise, if any.
func AnnounceTask(con *console.Console, ex format.Exercise) {
	if m, err := client.LoadMember(File()); err == nil && ex.Edit != nil {
		con.Say("whether you pass or not, %s gets %s", m.Class, outbox.Announcement(ex))
	}
}

// saySources names all that submissions contain of the student's files.
func saySources(ctx context.Context, con *console.Console, submissions ...class.Submission) {
	byLab := map[string]*outbox.SourceContents{}
	for _, s := range submissions {
		if byLab[s.Lab] == nil {
			byLab[s.Lab] = &outbox.SourceContents{}
		}
		for _, pieces := range []map[string]class.Evidence{s.Evidence, s.Parts, s.Attempts} {
			for id, packed := range pieces {
				byLab[s.Lab].Add(unpacked(packed), func() []format.Check { return checksOf(ctx, s.Lab, id) })
			}
		}
	}

	for _, lab := range slices.Sorted(maps.Keys(byLab)) {
		if files := byLab[lab].String(); files != "" {
			con.Say("%s: your instructor can read %s", lab, files)
		}
	}
}

func unpacked(packed class.Evidence) (e exercise.Evidence) {
	text, _ := class.Unpack(packed.Gzip, packed.Digest) // the class reports damaged evidence
	_ = json.Unmarshal(text, &e)
	return e
}

func checksOf(ctx context.Context, lab, id string) []format.Check {
	for _, ex := range ExercisesOf(ctx, lab) {
		if ex.ID == id {
			return ex.Checks()
		}
	}
	return nil
}

// WarnOfLeftOut tells a student which files the instructor does not get for the given labs, or for all labs.
func WarnOfLeftOut(con *console.Console, m client.Member, names []string) {
	store := progress.New("", nil)
	if len(names) == 0 {
		names, _ = store.Labs() // submitting reports progress that cannot be read
	}

	warn := func(lab, id string, files []exercise.SourceFile) {
		for _, warning := range outbox.Warnings(files) {
			con.Warn(lab + "/" + id + ": " + warning)
		}
	}
	for _, lab := range names {
		done, _ := store.Load(lab)
		for _, id := range slices.Sorted(maps.Keys(done.Exercises)) {
			if _, isNewer := lastAttempt(m, lab, id); !isNewer {
				text, _ := store.Evidence(lab, id)
				files, _ := exercise.SourceIn(text) // most evidence has none
				warn(lab, id, files)
			}
		}
	}
	for _, s := range LastAttempts(m, names) {
		for id, packed := range s.Attempts {
			warn(s.Lab, id, unpacked(packed).Source)
		}
	}
}
