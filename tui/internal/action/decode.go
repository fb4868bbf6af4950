package action

import (
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/tui/act"
)

// Of returns the action that a command stands for in a lab. What it does not recognize is Plain.
func Of(a act.Act, project string) Action {
	var back Change
	if a.Undo != nil {
		back = changeOf(act.Act{Args: a.Undo}, project, nil)
	}
	return decode(Plain{Act: a}, project, back)
}

// OfTyped returns the action for a shell line that the user has typed.
func OfTyped(line, project string) Action {
	return decode(Plain{Act: act.Guided(line), Typed: true}, project, nil)
}

// OfEntry returns the action for the command of a try list's entry.
func OfEntry(e format.Try, project string) Action {
	if e.Undo == "" {
		return Of(act.Guided(e.Run), project)
	}
	return changeOf(act.Guided(e.Run), project, changeOf(act.Guided(e.Undo), project, nil))
}

// changeOf is like Of, for a command that is known to be a change.
func changeOf(a act.Act, project string, back Change) Change {
	if change, known := decode(Plain{Act: a}, project, back).(Change); known {
		return change
	}
	return Opaque{Plain{Act: a}, back}
}

func decode(p Plain, project string, back Change) Action {
	words, literal := wordsOf(p.Act)
	if len(words) < 2 || p.Terminal {
		return p
	}
	base, command, args := Opaque{p, back}, words[0]+" "+words[1], words[2:]

	switch {
	case command == "fault inject" && len(args) > 0:
		return injectOf(base, args, project, literal)
	case !literal:
		return p
	case command == "fault heal":
		return Heal{base, args, slices.Contains(args, "--all")}
	case command == "traffic set":
		return trafficOf(base, withoutLab(args, project))
	case command == "lab scale":
		return scaleOf(base, withoutLab(args, project))
	case command == "traffic start", command == "traffic stop":
		return base
	}
	return p
}

var singleQuoted = lazyre.New(`'[^']*'`)

// wordsOf returns the arguments of a ddsctl command, and whether a shell leaves them as they are.
func wordsOf(a act.Act) (words []string, literal bool) {
	if a.Line == "" {
		return a.Args, true
	}
	if !strings.HasPrefix(a.Line, "ddsctl ") {
		return nil, false
	}

	words, _ = act.Args(a.Line) // the shell reports a line that cannot be split
	return words, !strings.ContainsAny(singleQuoted.ReplaceAllString(a.Line, ""), "$`;&|\n")
}

// withoutLab drops the lab's name from the start of a command's arguments.
func withoutLab(args []string, project string) []string {
	if len(args) > 1 && args[0] == project {
		return args[1:]
	}
	return args
}

func injectOf(base Opaque, args []string, project string, literal bool) Inject {
	if !literal {
		return Inject{base, fault.Spec{Kind: args[0]}}
	}

	spec, _ := fault.Parse(args) // the command reports its mistakes
	spec.Kind, spec.Targets = args[0], withoutLab(spec.Targets, project)
	return Inject{base, spec}
}

func trafficOf(base Opaque, args []string) Change {
	name := ""
	if len(args) > 0 && !strings.HasPrefix(args[0], "-") {
		name, args = args[0], args[1:]
	}

	flag := strings.Replace(strings.Join(args, " "), "=", " ", 1)
	if flag == "--pause" || flag == "--resume" {
		return Pause{base, name, flag == "--pause"}
	}
	if number, isRate := strings.CutPrefix(flag, "--rate "); isRate {
		if rate, err := strconv.ParseFloat(number, 64); err == nil {
			return SetRate{base, name, rate}
		}
	}
	return base
}

func scaleOf(base Opaque, args []string) Change {
	service, number, _ := strings.Cut(strings.Join(args, " "), "=")
	replicas, err := strconv.Atoi(number)
	if err != nil || len(args) != 1 {
		return base
	}
	return Scale{base, service, replicas}
}
