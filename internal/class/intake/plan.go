package intake

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// Outcome is what an import does with a file.
type Outcome string

// The outcomes of a file.
const (
	Imported Outcome = "imported"
	Repeated Outcome = "repeated" // the class has all of its submissions
	Refused  Outcome = "refused"
	Skipped  Outcome = "skipped" // it is some other file, such as a report
)

// Result describes the import of a file. `class import -o json` prints it, so its JSON must stay compatible.
type Result struct {
	File    string  `json:"file"`
	Outcome Outcome `json:"outcome"`
	// Student and Name are those of the student whose work the file has, or else of the one who has uploaded it. They
	// are "" if the class has no such student.
	Student string `json:"student,omitempty"`
	Name    string `json:"name,omitempty"`
	// Sender is what the course system calls the student or the group that has uploaded the file.
	Sender string `json:"sender,omitempty"`
	// New is the number of submissions that the class did not have, and Last when the last of them counts.
	New  int       `json:"new"`
	Last time.Time `json:"last,omitzero"`
	// Verified reports whether the course system names this student, and no other one, as the sender.
	Verified bool   `json:"verified"`
	Why      string `json:"why,omitempty"`

	about       string         // the ID of the student whose upload it is, or ""
	uploader    string         // the ID that the file's name gives, even if the file counts for another student
	choices     []class.Choice // commands that import a refused file
	assignments []string       // that it has work for
	isDownload  bool           // it is in an archive or a folder from a course system
	size        int64
}

// Options are the instructor's decisions about an import.
type Options struct {
	Now time.Time
	// Received is when the work was handed in, or zero. With ByClock, it counts when it was done, by the student's
	// clock. Assignments and Students (IDs) limit both.
	Received              time.Time
	ByClock               bool
	Assignments, Students []string
	// AcceptFrom lists senders whose files count as they are, even if the course system disagrees with them.
	AcceptFrom []string
	// Marks are those of the class before the import.
	Marks []board.Mark
}

// Planned is a submission to store, or one whose time is to be corrected.
type Planned struct {
	class.Submission
	// Received is by the student's clock. Import.Times has the exercises that count at another time.
	Received time.Time
	isNew    bool
}

// Planner decides what becomes of each file. It remembers what it has planned, and is not safe for concurrent use.
type Planner struct {
	class     class.Overview
	options   Options
	students  map[string]class.Student
	enrolled  []class.Student
	directory directory
	// stored has the submissions by student and key. Those that were there before this import are true.
	stored       map[[2]string]bool
	late         map[[2]string]bool // by student and assignment
	ambiguous    map[string]bool    // by assignment
	hasLateFiles bool
}

// NewPlanner returns a planner for a class.
func NewPlanner(overview class.Overview, options Options) *Planner {
	p := &Planner{
		class: overview, options: options, enrolled: classfile.Enrolled(overview.Students),
		students: map[string]class.Student{}, stored: map[[2]string]bool{}, late: map[[2]string]bool{},
		ambiguous: map[string]bool{},
	}
	p.directory = newDirectory(p.enrolled)
	for _, s := range overview.Students {
		p.students[s.ID] = s
	}
	for id, keys := range overview.Submitted {
		for _, key := range keys {
			p.stored[[2]string{id, key}] = true
		}
	}
	for _, m := range options.Marks {
		if m.Late {
			p.late[[2]string{m.Student, m.Assignment}] = true
		}
	}
	p.options.Marks = nil
	return p
}

// Plan reads a file, and returns the submissions that it adds to the record of Result.Student, or corrects there.
func (p *Planner) Plan(f File) (Result, []Planned) {
	r := p.newResult(f)
	planned, err := p.plan(f, &r)
	switch {
	case err == nil:
		return r, planned
	case errors.Is(err, errNoWorkInside):
		r.Outcome = Skipped
	case errors.Is(err, classfile.ErrOther) && isOtherArchive(f.Name):
		r.Outcome, err = Skipped, errors.New("only ZIP archives are opened: unpack it, and import the work file in it")
	case errors.Is(err, classfile.ErrOther) && !strings.HasSuffix(strings.ToLower(f.Name), classfile.Extension):
		r.Outcome, err = Skipped, errors.New("it is not a file of `ddsctl class submit`")
	case errors.Is(err, classfile.ErrOther), errors.Is(err, classfile.ErrDamaged):
		err = fmt.Errorf("%w; ask for the file again", err)
	}
	if undecided, is := errors.AsType[*undecidedError](err); is {
		r.choices = undecided.choices
	}
	r.Why = err.Error()
	return r, nil
}

// newResult returns the result of a refused file, with what its name tells about the student.
func (p *Planner) newResult(f File) Result {
	r := Result{File: f.Name, Outcome: Refused, size: f.size, isDownload: f.from.system != "" && !f.isAlone}
	senders := p.directory.inFileName(f.Name)
	if f.from.system != "" {
		r.Sender = f.from.String()
	}
	if f.from.isKnown() {
		senders = p.directory.students(f.from)
	}
	if len(senders) == 1 {
		r.Student, r.Name = senders[0].ID, senders[0].Name
		r.about, r.uploader = r.Student, r.Student
	}
	return r
}

func (p *Planner) plan(f File, r *Result) ([]Planned, error) {
	work, err := read(f)
	if err != nil {
		return nil, err
	}
	owner, err := p.owner(work)
	if err != nil {
		return nil, err
	}
	r.Student, r.Name = work.Student, owner.Name
	verified, err := p.checkSender(f, owner)
	if err != nil && !p.accepts(f.from, owner) {
		r.about = cmp.Or(r.about, owner.ID)
		return nil, err
	}
	r.about = owner.ID
	planned, err := p.submissions(f, work)
	if err != nil {
		return nil, err
	}
	if r.assignments, err = p.setTimes(f, owner, planned); err != nil {
		return nil, err
	}
	r.Verified = verified
	r.Outcome, r.Why = Repeated, "the class has all of its work already"
	planned = slices.DeleteFunc(planned, func(s Planned) bool {
		return !s.isNew && (len(s.Import.Times) == 0 || !p.stored[[2]string{work.Student, s.Key}])
	})
	for _, s := range planned {
		p.stored[[2]string{work.Student, s.Key}] = false
		if s.isNew {
			r.Outcome, r.Why = Imported, ""
			r.New, r.Last = r.New+1, s.last()
		}
	}
	return planned, nil
}

// last returns the latest time at which an exercise of the submission counts.
func (s Planned) last() time.Time {
	var times []time.Time
	for id := range s.Exercises {
		times = append(times, cmp.Or(s.Import.Times[id].At, s.Received))
	}
	return slices.MaxFunc(times, time.Time.Compare)
}

func read(f File) (classfile.Work, error) {
	opened, err := f.open()
	if err != nil {
		return classfile.Work{}, err
	}
	defer func() { _ = opened.Close() }()
	return classfile.ReadWork(opened)
}

// owner returns the student whose work a file has.
func (p *Planner) owner(work classfile.Work) (class.Student, error) {
	record, found := p.students[work.Student]
	switch {
	case found:
		return p.students[cmp.Or(record.MergedInto, record.ID)], nil
	case work.Class != p.class.Class || !work.Made.IsZero() && !work.Made.Equal(p.class.Made):
		return record, fmt.Errorf("it is from another class, %.80q; the student must join with your class file "+
			"and --again, and hand in a new file", work.Class)
	}
	return record, fmt.Errorf("it is from %.80q, who is not in this class any more", work.Name)
}

// senderWord returns what names the sender of a file in --accept-from. An anonymous one is named by the file's owner.
func senderWord(from sender, owner class.Student) string {
	if !from.isKnown() {
		return owner.Name
	}
	return cmp.Or(from.word(), owner.Name)
}

// accepts reports whether the instructor has named the sender.
func (p *Planner) accepts(from sender, owner class.Student) bool {
	return slices.ContainsFunc(p.options.AcceptFrom, func(name string) bool {
		return classfile.Letters(name) == classfile.Letters(senderWord(from, owner))
	})
}

// checkSender returns an error unless the student whose work a file has may have uploaded it. verified is set if nobody
// else can have.
func (p *Planner) checkSender(f File, owner class.Student) (verified bool, err error) {
	directory := p.directory
	senders := directory.students(f.from)
	if owner.Dropped && len(senders) == 0 {
		directory = newDirectory([]class.Student{owner})
		senders = directory.students(f.from)
	}
	isOwner := func(s class.Student) bool { return s.ID == owner.ID }
	members := directory.members(f.from)
	problem := fmt.Sprintf("%s handed it in, but it has the work of %s", f.from, owner.Name)
	switch {
	case slices.ContainsFunc(senders, isOwner):
		return len(senders) == 1, nil
	case !f.from.isKnown(), slices.ContainsFunc(members, isOwner):
		return false, nil
	case len(senders) > 0:
	case len(members) > 0:
		problem += ", who is not in that group"
	case f.from.system == blackboard && owner.Login == "":
		return false, nil // the class has nothing to compare
	default:
		problem += fmt.Sprintf("; your list has no student or group %s: it may be another spelling, a group "+
			"of %s, or its word for anonymous grading", quote.Word(f.from.word()), f.from.system)
	}
	return false, &undecidedError{problem, []class.Choice{
		{To: "to count it for " + owner.Name, Command: f.importWith("--accept-from", senderWord(f.from, owner))},
	}}
}

// undecidedError is the reason for refusing a file that the instructor can still have imported.
type undecidedError struct {
	problem string
	choices []class.Choice
}

func (e *undecidedError) Error() string { return e.problem }

// lateError says that Canvas and the student's clock disagree.
func lateError(f File, owner class.Student, a class.Assignment) error {
	problem := "it is late in Canvas, but by the student's clock it has work for " + a.Name + " that was in time"
	return &undecidedError{problem, []class.Choice{
		{To: "to count Canvas's late files as late", Command: f.importWith("--received", "now")},
		{To: "to believe the student's clock", Command: f.importWith("--accept-from", senderWord(f.from, owner))},
	}}
}

// submissions returns all those of a file, at the times of the student's clock.
func (p *Planner) submissions(f File, work classfile.Work) (all []Planned, err error) {
	for i, s := range work.Submissions {
		// The server may also have got this submission, and later. With another key, the earlier time counts.
		record, err := s.Record(work.Student, time.Time{})
		if err != nil {
			return nil, err
		}
		s.Key = record.Digest[:len(s.Key)]
		// This replaces whatever the sender has written there.
		s.Import = &class.Import{Time: p.options.Now, Source: f.source, Times: map[string]class.Timing{}}
		_, isStored := p.stored[[2]string{work.Student, s.Key}]
		all = append(all, Planned{s, p.clockTime(s.Time, i, len(work.Submissions)), !isStored})
	}
	return all, nil
}
