package acceptance

import (
	"context"
	"regexp"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// addStudent adds the script commands with which a student plays a lab of her class. Beside those of a learner, they
// are:
//
//	student DIR          begins a new session; DIR is the lecturer's folder of the lab, which has the solutions
//	save wrong|solution  saves that solution in the copy that the lesson has named; only the right one must pass
//	quit                 stops the lesson
func addStudent(p *testscript.Params, program string) {
	l := &learner{}
	p.Cmds["student"] = func(ts *testscript.TestScript, _ bool, args []string) {
		lab, err := labs.Open(context.Background(), ts.MkAbs(args[0]), labs.Options{})
		ts.Check(err)
		*l = *newLearner(lab, program)
		l.flags = []string{"--trust"}
	}
	p.Cmds["lesson"], p.Cmds["right"], p.Cmds["save"] = l.lesson, l.right, l.save
	p.Cmds["quit"] = func(ts *testscript.TestScript, _ bool, _ []string) { l.quit(ts) }
}

// namedCopy matches the folder in which the lesson lets a learner edit the files of a task.
var namedCopy = regexp.MustCompile(`Edit\W+(my-[\w-]+)/`)

// save types nothing, so the lesson itself must apply the files.
func (l *learner) save(ts *testscript.TestScript, neg bool, args []string) {
	id, which := l.attempt(ts, neg, args)
	right, err := l.lab.ModelSolutions()
	ts.Check(err)
	wrong, err := l.lab.WrongSolutions()
	ts.Check(err)
	edit, passes := right[id].Edits[0], which == "solution"
	if !passes {
		edit = wrong[id][0].Edits[0]
	}
	original, err := l.lab.File(edit.File)
	ts.Check(err)
	text, err := edit.Apply(string(original))
	ts.Check(err)
	folder := namedCopy.FindStringSubmatch(l.shown)
	if folder == nil {
		ts.Fatalf("the lesson has named no copy")
	}
	ts.Check(writeFile(ts.MkAbs(folder[1]+"/"+edit.File), text))
	shown := l.read(ts)
	asExpected := func() bool { return passes == (l.asked(ts) == "") && (passes || strings.Contains(shown, "✗")) }
	retryIfBusy(ts, func() (string, bool) { return shown, asExpected() }, func() { shown = l.press(ts, "") })
	if !asExpected() {
		ts.Fatalf("%s got the wrong verdict for the %s", id, which)
	}
}
