package board

import (
	"crypto/sha256"
	"encoding/hex"

	"github.com/ddsctl/ddsctl/internal/class"
)

// seedOf returns the seed of a student's personal question. It needs no secret, because the server chooses the ID at
// random. Stored evidence depends on it, so the calculation must never change.
func seedOf(p place) string {
	sum := sha256.Sum256([]byte("ddsctl seed\x00" + p.student + "\x00" + p.lab + "\x00" + p.exercise))
	return hex.EncodeToString(sum[:8])
}

// personal reports whether students must answer their own form of an exercise.
func (b *Board) personal(lab, id string) bool {
	a, _ := b.assigned.find(lab, id)
	if !a.Personal {
		return false
	}
	x, _ := b.course.exercise(lab, id)
	return x.Varies
}

// foreign returns why judged evidence is not about the question that a student was asked, or "" if it is.
func (b *Board) foreign(p place, j class.Judgement) string {
	then, _ := b.course.exerciseIn(p.lab, j.LabVersion, p.exercise) // it may have had only one form in that version
	switch {
	case j.Seed != "" && !b.inAnyRecord(p, func(own place) bool { return j.Seed == seedOf(own) }):
		return "the evidence is for another student's personal question"
	case j.Seed == "" && then.Varies && b.personal(p.lab, p.exercise):
		return "the question is personal, but the evidence is for its common form: update ddsctl, run " +
			"`ddsctl class assignments` or join with the newest class file, and answer it again"
	}
	return ""
}
