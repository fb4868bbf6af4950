package member

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// A student without a server has the same queue as any other, but nothing leaves it. The work file is a copy of the
// whole queue, so each file replaces all earlier ones, and keeps the time of each try.

func postedFile(m client.Member) string { return filepath.Join(stateFolder(), "posted", m.ID+".json") }

// Posted returns the class file that the student has last joined with, without its labs and students.
func Posted(m client.Member) (posted classfile.Class, err error) {
	text, err := userfile.ReadRegular(postedFile(m), userfile.Data)
	if err == nil {
		err = json.Unmarshal(text, &posted)
	}
	if err != nil {
		return posted, hint.Wrap(fmt.Errorf("read the assignments of %s: %w", m.Class, err),
			"join again with the file from your instructor: ddsctl class join FILE --name NAME")
	}
	return posted.Migrated(), nil
}

// JoinByFile stores a membership with the assignments and labs of a class file.
func JoinByFile(ctx context.Context, con *console.Console, m client.Member, posted classfile.Class) error {
	var offers []class.Offer
	for _, lab := range posted.Labs {
		if err := addLab(lab); err != nil {
			return fmt.Errorf("unpack the lab %s: %w", lab.Lab, err)
		}
		offers = append(offers, lab.Offer)
	}
	posted.Labs, posted.Students = nil, nil
	text, err := json.Marshal(posted)
	if err == nil {
		err = client.WritePrivate(postedFile(m), text)
	}
	if err != nil {
		return fmt.Errorf("save the assignments: %w", err)
	}
	if err := m.Save(File()); err != nil {
		return err
	}
	useLabs(con, m, offers, func(class.Offer) error { return nil })
	before := Seeds()
	standing, err := Forecast(ctx, m)
	if err != nil {
		return err
	}
	if err := KeepSeeds(m, standing.Assignments); err != nil {
		return err
	}
	now := Seeds()
	for _, mark := range standing.Marks {
		if name := mark.Lab + "/" + mark.Exercise; mark.Passed != nil && before[name] == "" && now[name] != "" {
			con.Say("you now have your own form of %s: your earlier answer does not count, so answer again", name)
		}
	}
	return nil
}

func addLab(lab classfile.Lab) error {
	if handout.Has(lab.Offer) {
		return nil
	}
	files, err := client.LabFiles(lab.Archive, lab.Offer)
	if err != nil {
		return err
	}
	return handout.Add(lab.Offer, files)
}

// Record queues the changes in the given labs, or in all labs, for the next work file.
func Record(ctx context.Context, con *console.Console, m client.Member, names []string) error {
	q, err := OpenQueue(m)
	if err != nil {
		return err
	}
	if err := queueUp(ctx, con, q, names); err != nil || !m.ByFile() {
		return err
	}
	_, err = Forecast(ctx, m)
	return err
}

// Work returns the work file with the student's queued submissions for the given labs, or for all labs.
func Work(ctx context.Context, con *console.Console, m client.Member, names []string) (w classfile.Work, err error) {
	w = classfile.Work{Class: m.Class, Student: m.ID, Name: m.Name}
	if m.ByFile() {
		posted, err := Posted(m)
		if err != nil {
			return w, err
		}
		w.Made = posted.Made
	}
	q, err := OpenQueue(m)
	if err == nil {
		err = queueAttempts(m, q, names)
	}
	if err == nil {
		w.Submissions, err = q.Waiting()
	}
	if err != nil {
		return w, err
	}
	w.Submissions = slices.DeleteFunc(w.Submissions, func(s class.Submission) bool {
		isOtherLab := len(names) > 0 && !slices.Contains(names, s.Lab)
		return isOtherLab || isOutdated(m, s)
	})
	saySources(ctx, con, w.Submissions...)
	return w, nil
}

func waiting(m client.Member) ([]class.Submission, error) {
	q, err := OpenQueue(m)
	if err != nil {
		return nil, err
	}
	return q.Waiting()
}

// Forecast calculates and stores the standing of a student without a server: what the class gives for the queued
// submissions if their evidence holds. It does not know the instructor's extensions and corrections.
func Forecast(ctx context.Context, m client.Member) (Standing, error) {
	posted, err := Posted(m)
	if err != nil {
		return Standing{}, err
	}
	submissions, err := waiting(m)
	if err != nil {
		return Standing{}, err
	}
	labs := map[string]bool{}
	for _, a := range posted.Assignments {
		for _, name := range a.Exercises {
			lab, _, _ := strings.Cut(name, "/")
			labs[lab] = true
		}
	}
	for _, s := range submissions {
		labs[s.Lab] = true
	}
	course := courseOf(ctx, slices.Sorted(maps.Keys(labs)))
	for i, lab := range course.Labs {
		current := board.Version{Exercises: lab.Exercises, HintCost: course.HintCost}
		course.Labs[i].Versions = historyOf(lab.Slug, current, submissions)
	}
	b := board.New(course)
	b.Join(class.Student{ID: m.ID, Name: m.Name})
	for _, a := range posted.Assignments {
		b.Assign(a)
	}
	for _, s := range submissions {
		b.Submit(class.Record{
			Student: m.ID, Received: s.Time, Key: s.Key, Lab: s.Lab, Exercises: s.Exercises, Answers: s.Answers,
		})
	}
	standing := Standing{Assignments: b.Due(m.ID), Marks: b.Marks(m.ID)}
	return standing, standing.keep(m)
}

// historyOf returns the versions of a lab that submissions were made with, so that their points are converted as in
// the class. The current version stands in for one that this machine does not have.
func historyOf(lab string, current board.Version, submissions []class.Submission) []board.Version {
	standIns, earlier, seen := []board.Version{current}, []board.Version{}, map[string]bool{"": true}
	last := current
	for _, s := range submissions {
		if s.Lab != lab {
			continue
		}
		for id, e := range s.Exercises {
			part, _ := class.Unpack(s.Parts[id].Gzip, e.Part) // most exercises have none
			name := cmp.Or(e.LabVersion, exercise.LabVersionOf(part))
			if seen[name] {
				continue
			}
			seen[name], current.Name = true, name
			exercises, until := handout.Earlier(lab, name)
			if exercises == nil {
				standIns = append(standIns, current)
				continue
			}
			v := board.VersionOf(exercises)
			v.Name, v.Since, last.Since = name, s.Time, until
			earlier = append(earlier, v)
		}
	}
	return slices.Concat(standIns, earlier, []board.Version{last})
}

// courseOf returns a course with the labs as they are on this machine.
func courseOf(ctx context.Context, names []string) (course board.Course) {
	incidents, _ := cases.Offered() // those of the catalogue are embedded
	optional := cases.Optional(incidents)
	versions := map[string]board.Version{}
	for _, name := range names {
		versions[name] = board.VersionOf(ExercisesOf(ctx, name))
		lab := board.Lab{Slug: name, Exercises: versions[name].Exercises}
		for i, e := range lab.Exercises {
			lab.Exercises[i].Optional = slices.Contains(optional, name+"/"+e.ID)
		}
		course.Labs = append(course.Labs, lab)
	}
	course.HintCost = func(lab, id string, hints int) int { return versions[lab].HintCost(lab, id, hints) }
	return course
}
