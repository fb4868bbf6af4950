package curriculum

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/scenarios/lesson/answeredby"
	"github.com/ddsctl/ddsctl/scenarios/lesson/timing"
)

// The pace of a learner. These are assumptions, whereas the waits for a lab are measured.
const (
	wordsPerMinute = 150
	perQuestion    = 90 * time.Second
	perCommandTask = 3 * time.Minute
	perSettingTask = 5 * time.Minute
	perProgramTask = 15 * time.Minute
	checksPerTask  = 2
	unmeasuredWait = 15 * time.Second
	precision      = 5 * time.Minute
)

// Skill is a language in which a task is solved.
type Skill string

// The skills. Config is the syntax of a server's own configuration file, such as that of nginx.
const (
	Python Skill = "Python"
	Shell  Skill = "shell"
	SQL    Skill = "SQL"
	YAML   Skill = "YAML"
	Config Skill = "config"
)

var skillsByExtension = map[string]Skill{
	".py": Python, ".sh": Shell, ".sql": SQL, ".yaml": YAML, ".yml": YAML,
	".conf": Config, ".cfg": Config, ".vcl": Config,
}

// skillFor returns the skill that it takes to edit a file. An unknown kind of file is named by its extension.
func skillFor(file string) Skill {
	return cmp.Or(skillsByExtension[path.Ext(file)], Skill(path.Ext(file)), Config)
}

func (s Skill) isProgramming() bool { return s == Python || s == Shell }

// Demands is what the lesson of a lab needs from a learner.
type Demands struct {
	// Skills are those of the files that its tasks edit.
	Skills []Skill
	// Time is an estimate for reading, answering, solving and waiting, without the first build of the images.
	Time time.Duration
}

// DemandsOf derives the demands of a lab from its lesson.
func DemandsOf(lab *labs.Lab) (d Demands) {
	steps := lesson.Of(lab.Guide(), lab.Format)
	d.Time = reading(lesson.Outline(steps)) + trials(lab.Format)

	for _, s := range steps {
		switch {
		case s.Exercise != nil:
			d.Skills = append(d.Skills, skillsOf(*s.Exercise)...)
			d.Time += solving(*s.Exercise)
		case s.Declared != nil || len(s.Commands) > 0:
			d.Time += waiting(timing.OfCommands(s.Commands, s.Declared))
		}
	}

	slices.Sort(d.Skills)
	return Demands{Skills: slices.Compact(d.Skills), Time: max(d.Time.Round(precision), precision)}
}

// Needs returns the skills as a list, such as "Python, YAML".
func (d Demands) Needs() string {
	var names []string
	for _, s := range d.Skills {
		names = append(names, string(s))
	}
	return strings.Join(names, ", ")
}

// Takes returns the time, such as "35 min", or "" if it is unknown.
func (d Demands) Takes() string {
	if d.Time == 0 {
		return ""
	}
	return fmt.Sprintf("%.0f min", d.Time.Minutes())
}

// String returns the skills and the time, such as "Python, 45 min".
func (d Demands) String() string { return strings.TrimPrefix(d.Needs()+", "+d.Takes(), ", ") }

func skillsOf(ex format.Exercise) (skills []Skill) {
	if ex.Edit != nil {
		for _, file := range ex.Edit.Files {
			skills = append(skills, skillFor(file))
		}
	}
	return skills
}

func reading(text string) time.Duration {
	return time.Duration(len(strings.Fields(text))) * time.Minute / wordsPerMinute
}

func waiting(key timing.Key) time.Duration { return cmp.Or(timing.Measured(key), unmeasuredWait) }

// solving returns the time from reading an exercise to having read its explanation.
func solving(ex format.Exercise) time.Duration {
	text, _ := ex.Explanation.Open(ex.ID) // it was checked when the lab was read
	explanation, wait := reading(text), waiting(timing.OfExercise(ex))

	switch {
	case len(ex.Choices()) > 0:
		return perQuestion + explanation
	case ex.Predict != nil:
		return perQuestion + wait + explanation
	case ex.Edit == nil:
		return perCommandTask + checksPerTask*wait + explanation
	case slices.ContainsFunc(skillsOf(ex), Skill.isProgramming):
		return perProgramTask + checksPerTask*wait + explanation
	}
	return perSettingTask + checksPerTask*wait + explanation
}

// trials returns the time of the experiments whose tables the lesson shows. lab may be nil.
func trials(lab *format.Lab) (sum time.Duration) {
	for _, e := range Experiments(lab) {
		sum += time.Duration(len(experiment.Designs(e))) * (e.Settle.Std() + experiment.Window(e))
	}
	return sum
}

// Experiments returns the experiments whose tables the lesson of a lab shows. lab may be nil.
func Experiments(lab *format.Lab) []format.Experiment {
	if lab == nil {
		return nil
	}

	return slices.DeleteFunc(slices.Clone(lab.Experiments), func(e format.Experiment) bool {
		return !slices.ContainsFunc(lab.Lesson, func(s format.LessonStep) bool {
			by := answeredby.By(lab, s.Exercise)
			return s.Experiment == e.Name || (by.Kind == answeredby.Experiment && by.Name == e.Name)
		})
	})
}
