package class

import "time"

// Import describes how a submission has come from a file. Only the instructor can send it.
type Import struct {
	// Time is when the import ran, and Source the path of the archive, folder or file that it read.
	Time   time.Time `json:"time"`
	Source string    `json:"source,omitempty"`
	// Times replace Record.Received for some exercises. If the class has the submission already, they correct it.
	Times map[string]Timing `json:"times,omitempty"`
}

// Timing is the time at which an imported exercise counts.
type Timing struct {
	At time.Time `json:"at"`
	// Why says where the time is from. It is "" for the student's clock.
	Why string `json:"why,omitempty"`
	// Decided is set if the instructor has given the time.
	Decided bool `json:"decided,omitempty"`
	// Later allows a correction to a later time. Otherwise, only an earlier time replaces the stored one.
	Later bool `json:"later,omitempty"`
	// Since is when the time was stored.
	Since time.Time `json:"since,omitzero"`
}

// ImportNotes are what the class remembers of an import, besides the work.
type ImportNotes struct {
	// Uploads replace those of some students, by ID.
	Uploads map[string]Upload `json:"uploads,omitempty"`
	// Collected is added to Overview.Collected.
	Collected map[string]time.Time `json:"collected,omitempty"`
	// Uploaded and WithoutWork replace those fields of some students, by ID.
	Uploaded    map[string]time.Time `json:"uploaded,omitempty"`
	WithoutWork map[string]string    `json:"without_work,omitempty"`
}

// Upload is the last thing that a student has handed in and that could not be used.
type Upload struct {
	Files []string `json:"files"`
	Why   string   `json:"why"`
	// Digest identifies the files, so that a settled upload stays settled if its archive is imported again.
	Digest  string   `json:"digest"`
	Choices []Choice `json:"choices,omitempty"`
	Settled bool     `json:"settled,omitempty"`
}

// Attention is something about a student's grades that the instructor should decide. `class export -o json` prints it,
// so its JSON must stay compatible.
type Attention struct {
	// Student is the ID. It and Name are "" if the line is not about a known student.
	Student string `json:"student,omitempty"`
	Name    string `json:"name,omitempty"`
	// Students lists those who share an entry. Name then says how many they are. It is empty if the entry is the same
	// for the whole class.
	Students []Concerned `json:"students,omitempty"`
	// Kind is withheld, unproved, late, upload, missing, removed, added, key, withdrawn or pending.
	Kind string `json:"kind"`
	// Assignment is that of late or missing work.
	Assignment string `json:"assignment,omitempty"`
	// Assignments replaces it in the entry of the students who have handed in nothing for several.
	Assignments []string `json:"assignments,omitempty"`
	// Exercises lists the exercises as LAB/EXERCISE.
	Exercises []string `json:"exercises,omitempty"`
	// What says what has happened to the points, and Why gives the reason.
	What    string   `json:"what"`
	Why     string   `json:"why"`
	Choices []Choice `json:"choices,omitempty"`
}

// Concerned is one of the students who share an Attention.
type Concerned struct {
	Student string `json:"student"` // the ID
	Name    string `json:"name"`
	// Note has the student's points, if they are not the same for all.
	Note string `json:"note,omitempty"`
}

// Choice is a command that settles an Attention.
type Choice struct {
	// To is the result, as in "to count them".
	To      string `json:"to"`
	Command string `json:"command"`
}
