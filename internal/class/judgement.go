package class

import "time"

// Verdict is whether evidence confirms a submission.
type Verdict string

// The verdicts on an exercise that a student claims to have passed.
const (
	Pending      Verdict = "pending"      // not judged yet
	Confirmed    Verdict = "confirmed"    // the evidence passes when it is graded again
	Contradicted Verdict = "contradicted" // the evidence does not pass, belongs to something else, or is worth fewer points
	Shared       Verdict = "shared"       // another student submitted the same measurements
	Missing      Verdict = "missing"      // the evidence was announced but never submitted
	Unproved     Verdict = "unproved"     // the class has no evidence
	Large        Verdict = "large"        // the evidence was too large to submit, and an older ddsctl gave the points
	Early        Verdict = "early"        // it was passed before the class existed
	Unclear      Verdict = "unclear"      // the evidence cannot be judged
	Unknown      Verdict = "unknown"      // the server does not know this exercise
)

// Doubtful reports whether the instructor should check the exercise. Its points do not count until then.
func (v Verdict) Doubtful() bool {
	switch v {
	case Contradicted, Shared, Missing, Unproved, Early, Unclear, Unknown:
		return true
	}
	return false
}

// Judgement is the result of grading evidence again.
type Judgement struct {
	Verdict Verdict `json:"verdict"`
	// Points are the points of the evidence, before the deduction for hints.
	Points float64 `json:"points"`
	// Why explains a verdict other than confirmed.
	Why string `json:"why,omitempty"`
	// Time is when the evidence was collected, by the student's clock.
	Time time.Time `json:"time,omitzero"`
	// Answer is the key of the choice in the evidence, or "" for other exercises.
	Answer string `json:"answer,omitempty"`
	// Seed is that of the personal question which the evidence is for, or "" for the common form.
	Seed string `json:"seed,omitempty"`
	// LabVersion is the version of the lecturer's lab that the evidence was graded by, or "" for the catalogue's.
	LabVersion string `json:"lab_version,omitempty"`
	// Criteria is the fingerprint of the rules that the evidence was graded by. A judgement with one is stored, and no
	// update of ddsctl changes it.
	Criteria string `json:"criteria,omitempty"`
	// Measured identifies what was measured: fingerprints of the times and figures, separated by spaces. Two students
	// who measured independently have no fingerprint in common.
	Measured string `json:"measured,omitempty"`
	// Source reports whether the evidence contains the source of a program.
	Source bool `json:"source,omitempty"`
	// LeftOut names the files of that source whose text is missing, with the reasons. It is "" if there are none.
	LeftOut string `json:"left_out,omitempty"`
}
