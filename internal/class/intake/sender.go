package intake

import (
	"path"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// system is a course system. It is "" for a file that has come in another way.
type system string

const (
	moodle     system = "Moodle"
	canvas     system = "Canvas"
	blackboard system = "Blackboard"
)

// sender is who has uploaded a file, according to the course system.
type sender struct {
	system system
	// name is that of a student or a group. From Blackboard, it is the assignment's name, _, and the login.
	name string
	// number is the student's ID in Canvas. In Moodle and for anonymous grading, it is only valid in one assignment.
	number    string
	anonymous bool
	late      bool
	// uploaded is Blackboard's time, which has no zone.
	uploaded string
}

var (
	// Moodle writes "FULL NAME_NUMBER_assignsubmission_file" as a folder or before the file's name, and replaces each _
	// in the name by a space. The number belongs to the assignment, and is in no roster. The default group has none.
	// See mod/assign/classes/downloader.php.
	moodleName = lazyre.New(`^([^_]+)(?:_(\d+))?_assignsubmission_`)
	// Canvas writes "familygiven_LATE_USER_ATTACHMENT_" in lower case before the file's name, with LATE only if it is,
	// or "LATE_anon_CODE_ATTACHMENT_" for anonymous grading. See lib/content_zipper.rb.
	canvasName      = lazyre.New(`^([^_\p{Lu}]*)(_(?i:late))?_(\d+)_\d+_`)
	canvasAnonymous = lazyre.New(`^(LATE_)?anon_([[:alnum:]]+)_\d+_`)
	// datedName is a name with a date where Canvas has its two numbers, as in work_2026_12_31.ddsctl.
	datedName = lazyre.New(`^[^_]*_(20\d\d_\d\d?_\d\d?|\d\d?_\d\d?_(20)?\d\d)(\D|$)`)
	// Blackboard writes "ASSIGNMENT_LOGIN_attempt_TIME" before the file's name.
	blackboardName = lazyre.New(`^(.+?_.+?)_attempt_(\d{4}(?:-\d\d){5})`)
)

const (
	// moodleAnonymous replaces each name in an assignment with anonymous submissions, if Moodle speaks English.
	moodleAnonymous = "Participant"
	blackboardTime  = "2006-01-02-15-04-05"
)

// senderOf reads the sender from a file's path. Students choose the end of it, so the first match counts.
func senderOf(origin string) sender {
	for part := range strings.SplitSeq(origin, "/") {
		if found := moodleName.FindStringSubmatch(part); found != nil {
			return sender{system: moodle, name: found[1], number: found[2], anonymous: found[1] == moodleAnonymous}
		}
	}
	name := path.Base(origin)
	if found := canvasAnonymous.FindStringSubmatch(name); found != nil {
		return sender{system: canvas, name: "anon", number: found[2], anonymous: true, late: found[1] != ""}
	}
	if found := canvasName.FindStringSubmatch(name); found != nil && !datedName.MatchString(name) {
		return sender{system: canvas, name: found[1], number: found[3], late: found[2] != ""}
	}
	if found := blackboardName.FindStringSubmatch(name); found != nil {
		return sender{system: blackboard, name: found[1], uploaded: found[2]}
	}
	return sender{}
}

func (s sender) isKnown() bool { return s.system != "" && !s.anonymous }

// word returns what names the sender in --accept-from.
func (s sender) word() string {
	if s.system == blackboard {
		return s.name[strings.LastIndex(s.name, "_")+1:]
	}
	return s.name
}

func (s sender) String() string {
	switch {
	case s.anonymous:
		return s.name + " " + s.number
	case s.system == canvas:
		return s.name + " (Canvas ID " + s.number + ")"
	case s.system == blackboard:
		return s.word() + " (login in Blackboard)"
	}
	return s.name
}

// directory finds the enrolled students by what course systems call them.
type directory struct {
	// Names and groups are in the form of classfile.Letters, and logins are folded.
	names, groups, logins, canvasIDs map[string][]class.Student
}

func newDirectory(enrolled []class.Student) directory {
	index := func(keys func(class.Student) []string) map[string][]class.Student {
		found := map[string][]class.Student{}
		for _, s := range enrolled {
			for _, key := range slices.Compact(slices.Sorted(slices.Values(keys(s)))) {
				found[key] = append(found[key], s)
			}
		}
		delete(found, "")
		return found
	}
	return directory{
		names:     index(func(s class.Student) []string { return classfile.Spellings(s.Name) }),
		groups:    index(groupsOf),
		logins:    index(loginsOf),
		canvasIDs: index(func(s class.Student) []string { return []string{s.CanvasID} }),
	}
}

func groupsOf(s class.Student) (list []string) {
	for _, group := range append(class.Groups(s.Group), s.Group) { // a group's name may have a comma
		list = append(list, classfile.Letters(group))
	}
	return list
}

// loginsOf returns what a student's login may be. Lists often have it only as the number, or in the e-mail address.
func loginsOf(s class.Student) []string {
	mailbox, _, _ := strings.Cut(s.Email, "@")
	return []string{class.Fold(s.Login), class.Fold(s.Number), class.Fold(s.Email), class.Fold(mailbox)}
}

// students returns those who can be a sender. Canvas's ID decides if the class has it.
func (d directory) students(from sender) []class.Student {
	switch {
	case !from.isKnown():
		return nil
	case from.system == blackboard: // both the assignment's name and the login may contain _
		for _, login, more := strings.Cut(from.name, "_"); more; _, login, more = strings.Cut(login, "_") {
			if found := d.logins[class.Fold(login)]; found != nil {
				return found
			}
		}
		return nil
	case from.system == moodle:
		return d.names[classfile.Letters(from.name)]
	case d.canvasIDs[from.number] != nil:
		return d.canvasIDs[from.number]
	}
	hasOtherID := func(s class.Student) bool { return s.CanvasID != "" }
	return slices.DeleteFunc(slices.Clone(d.names[classfile.Letters(from.name)]), hasOtherID)
}

// members returns the students of the group that a sender is, or nil if it is none.
func (d directory) members(from sender) []class.Student {
	if !from.isKnown() || from.system == blackboard {
		return nil
	}
	return d.groups[classfile.Letters(from.name)]
}

// inFileName returns the students whose name is the one that `class submit` puts into a file's name.
func (d directory) inFileName(file string) []class.Student {
	name, _, _ := strings.Cut(path.Base(file), ".")
	return d.names[classfile.Letters(strings.TrimPrefix(name, "work-"))]
}

// anonymousSources returns the archives and folders in which Moodle has the same word in place of every name. That
// recognises anonymous grading in any language.
func (d directory) anonymousSources(files []File) map[string]bool {
	first, hasSeveral, hasNames := map[string]sender{}, map[string]bool{}, map[string]bool{}
	for _, f := range files {
		if f.from.system != moodle {
			continue
		}
		if _, found := first[f.source]; !found {
			first[f.source] = f.from
		}
		hasSeveral[f.source] = hasSeveral[f.source] || f.from.number != first[f.source].number
		hasNames[f.source] = hasNames[f.source] || f.from.name != first[f.source].name || d.students(f.from) != nil
	}
	for source := range hasSeveral {
		hasSeveral[source] = hasSeveral[source] && !hasNames[source]
	}
	return hasSeveral
}
