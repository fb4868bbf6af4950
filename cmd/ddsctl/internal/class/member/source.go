package member

import (
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/class"
	"github.com/ddsctl/ddsctl/scenarios/class/client"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// AnnounceWork tells a student who joins a class what the instructor will get.
func AnnounceWork(con *console.Console) {
	con.Say("your instructor sees your results in all labs, and the files of each task that you pass")
}

// AnnounceSource tells a student of a class that the instructor will get the program in a folder.
func AnnounceSource(con *console.Console, dir string) {
	if m, err := client.LoadMember(File()); err == nil {
		con.Say("the source in %s is submitted to %s with each stage that you pass, without hidden files", dir, m.Class)
	}
}

// AnnounceTask tells a student of a class which files the instructor will get for an exercise, if any.
func AnnounceTask(con *console.Console, ex format.Exercise) {
	if m, err := client.LoadMember(File()); err == nil && ex.Edit != nil {
		con.Say("when you pass, %s gets your %s, and no other file", m.Class, strings.Join(ex.Edit.Files, ", "))
	}
}

// saySources names the source files that submissions contain.
func saySources(con *console.Console, submissions ...class.Submission) {
	names := map[string][]string{} // by lab
	for _, s := range submissions {
		for _, packed := range s.Evidence {
			text, _ := class.Unpack(packed.Gzip, packed.Digest) // the class reports damaged evidence
			files, _ := exercise.SourceIn(text)                 // most evidence has none
			for _, f := range files {
				if f.Omitted == "" {
					names[s.Lab] = append(names[s.Lab], f.Name)
				}
			}
		}
	}
	for _, lab := range slices.Sorted(maps.Keys(names)) {
		slices.Sort(names[lab])
		con.Say("%s: your instructor can read %s", lab, strings.Join(slices.Compact(names[lab]), ", "))
	}
}
