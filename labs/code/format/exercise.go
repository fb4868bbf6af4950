package format

import "github.com/ddsctl/ddsctl/labs/code/workload"

// Exercise is one exercise for the learner. It has exactly one of predict, do and edit.
type Exercise struct {
	// ID is the name of the exercise within the lab.
	ID string `json:"id" yaml:"id" jsonschema:"required,pattern=^[a-z][a-z0-9-]*$"`
	// Title is the title of the exercise.
	Title string `json:"title" yaml:"title" jsonschema:"required,minLength=1" wording:"true"`
	// Text is the question or the task, in Markdown.
	Text string `json:"text" yaml:"text" jsonschema:"required,minLength=1" wording:"true"`
	// Points is the number of points for the exercise. Default: 1.
	Points int `json:"points,omitempty" yaml:"points,omitempty" jsonschema:"minimum=1,maximum=100"`
	// Needs are the IDs of the exercises that must be passed first.
	Needs []string `json:"needs,omitempty" yaml:"needs,omitempty"`
	// Variant is the variant of the lab that the exercise is about. Default: the lab without a variant.
	Variant string `json:"variant,omitempty" yaml:"variant,omitempty"`
	// Predict is a question that the learner answers before observing the result.
	Predict *Predict `json:"predict,omitempty" yaml:"predict,omitempty"`
	// Do is a task on the running lab.
	Do *Do `json:"do,omitempty" yaml:"do,omitempty"`
	// Edit is a task on the files of a copy of the lab, which `ddsctl lab init` creates.
	Edit *Edit `json:"edit,omitempty" yaml:"edit,omitempty"`
	// Hints are shown one by one, on request.
	Hints []Hint `json:"hints,omitempty" yaml:"hints,omitempty" wording:"true"`
	// Explanation is the explanation in Markdown, which is shown after the exercise has been passed. It can be in
	// the answers file instead.
	Explanation Secret `json:"explanation,omitzero" yaml:"explanation,omitempty" wording:"true"`
	// Misconceptions has one or two sentences for each wrong answer to a question, which are shown after that answer.
	// Its keys are those of the wrong choices, or low and high for a number. It can be in the answers file instead.
	Misconceptions Misconceptions `json:"misconceptions,omitzero" yaml:"misconceptions,omitempty" wording:"true"`
	// Personal is the form of a question about a number in a personal assignment of a class.
	Personal *Personal `json:"personal,omitempty" yaml:"personal,omitempty"`
	// Drawn is set in the results of For and With. It is not part of the file.
	Drawn *Drawn `json:"-" yaml:"-"`
}

// ExerciseKind is the kind of an exercise.
type ExerciseKind string

// The kinds of exercises.
const (
	KindPredict ExerciseKind = "predict"
	KindDo      ExerciseKind = "do"
	KindEdit    ExerciseKind = "edit"
)

// Kind returns the kind of the exercise.
func (e Exercise) Kind() ExerciseKind {
	switch {
	case e.Predict != nil:
		return KindPredict
	case e.Edit != nil:
		return KindEdit
	}
	return KindDo
}

// Choices returns the keys of the possible answers, or nothing if the exercise is not a question with choices.
func (e Exercise) Choices() []string {
	if e.Predict == nil {
		return nil
	}
	var keys []string
	for _, c := range e.Predict.Choices {
		keys = append(keys, c.Key)
	}
	return keys
}

// Checks returns the checks of a task.
func (e Exercise) Checks() []Check {
	switch {
	case e.Do != nil:
		return e.Do.Checks
	case e.Edit != nil:
		return e.Edit.Checks
	}
	return nil
}

// Worth returns Points or its default.
func (e Exercise) Worth() int { return max(1, e.Points) }

// Predict is a question. It has either choices and an answer, or a number.
type Predict struct {
	// Choices are the possible answers, in display order.
	Choices []Choice `json:"choices,omitempty" yaml:"choices,omitempty" wording:"true"`
	// Answer is the key of the correct choice, or a list of them. It can be in the answers file instead.
	Answer Answer `json:"answer,omitzero" yaml:"answer,omitempty"`
	// Number is a number to predict. The correct value is measured on the running lab.
	Number *Number `json:"number,omitempty" yaml:"number,omitempty"`
	// Control is the right number, followed by the typical wrong ones, with spaces between them. ddsctl writes it into
	// copies of the lab, from the answers file.
	Control Secret `json:"control,omitzero" yaml:"control,omitempty"`
}

// Choice is one possible answer.
type Choice struct {
	// Key is the text that the learner types to choose this answer.
	Key string `json:"key" yaml:"key" jsonschema:"required,pattern=^[a-z0-9]+$"`
	// Text is the text of the answer.
	Text string `json:"text" yaml:"text" jsonschema:"required,minLength=1"`
}

// Number is a number to predict.
type Number struct {
	// Unit is the unit of the number, such as % or ms.
	Unit string `json:"unit,omitempty" yaml:"unit,omitempty"`
	// Min is the smallest valid answer.
	Min *float64 `json:"min,omitempty" yaml:"min,omitempty"`
	// Max is the largest valid answer.
	Max *float64 `json:"max,omitempty" yaml:"max,omitempty"`
	// Measure is how the correct value is measured.
	Measure Measure `json:"measure" yaml:"measure" jsonschema:"required"`
	// Tolerance is the accepted difference between the prediction and the measured value.
	Tolerance Tolerance `json:"tolerance" yaml:"tolerance" jsonschema:"required"`
}

// Measure is how a value is measured on the running lab: first the steps, then the measurement. It has exactly one of
// value, command and history. The faults of its steps are healed afterwards.
type Measure struct {
	// Steps are carried out first, in order.
	Steps []Step `json:"steps,omitempty" yaml:"steps,omitempty"`
	// Settle is the waiting time after the steps. Default: 2s.
	Settle workload.Duration `json:"settle,omitempty" yaml:"settle,omitempty"`
	// Window is the length of the measurement. Default: 10s.
	Window workload.Duration `json:"window,omitempty" yaml:"window,omitempty"`
	// Value is an expression in the language of expectations, without a comparison, such as errors{workload=shop}.
	Value string `json:"value,omitempty" yaml:"value,omitempty" names:"value"`
	// Command is a command that prints the value. It runs in a node.
	Command *Command `json:"command,omitempty" yaml:"command,omitempty"`
	// History is a history that is recorded and checked. The value is one of its counts.
	History *History `json:"history,omitempty" yaml:"history,omitempty"`
	// Count is the name of the count from the history's check, such as lost or silence_ms.
	Count string `json:"count,omitempty" yaml:"count,omitempty"`
	// Scale is the factor that converts the value to the question's unit: 100 converts a ratio to per cent, and 1000
	// converts seconds to milliseconds. Default: 1.
	Scale float64 `json:"scale,omitempty" yaml:"scale,omitempty"`
}

// Tolerance is the accepted difference between a prediction and the measured value. If both limits are given, the
// larger one applies.
type Tolerance struct {
	// Absolute is the accepted difference in the question's unit.
	Absolute float64 `json:"absolute,omitempty" yaml:"absolute,omitempty" jsonschema:"minimum=0"`
	// Relative is the accepted difference as a fraction of the measured value: 0.1 means 10 %.
	Relative float64 `json:"relative,omitempty" yaml:"relative,omitempty" jsonschema:"minimum=0,maximum=1"`
}

// Step is an action on the running lab. It has exactly one key besides within, figure and unit.
type Step struct {
	// Inject are the arguments of `ddsctl fault inject`, such as [kill, redis-2].
	Inject []string `json:"inject,omitempty" yaml:"inject,omitempty" names:"fault"`
	// Heal heals all faults. It is all or true.
	Heal bool `json:"heal,omitempty" yaml:"heal,omitempty" true:"all" jsonschema:"oneof_type=boolean;string"`
	// Traffic changes a running workload.
	Traffic *TrafficStep `json:"traffic,omitempty" yaml:"traffic,omitempty"`
	// Run runs a command in a node.
	Run *Command `json:"run,omitempty" yaml:"run,omitempty"`
	// Wait is a time to wait.
	Wait workload.Duration `json:"wait,omitempty" yaml:"wait,omitempty"`
	// Until is a condition to wait for, such as max(stat:queue_waiting) < 2 or errors < 1% for 3s. Use it if an earlier
	// check leaves something behind that would affect the measurement.
	Until string `json:"until,omitempty" yaml:"until,omitempty" names:"condition"`
	// Send lets one more user of a workload act, also if it is paused. The step does not wait for the response.
	Send *Send `json:"send,omitempty" yaml:"send,omitempty"`
	// Await waits until the latest fault on requests has hit one (hit) or holds one (held), or until all requests of
	// send have ended (response). In later faults, {caller} stands for the node whose request was hit.
	Await string `json:"await,omitempty" yaml:"await,omitempty" jsonschema:"enum=hit,enum=held,enum=response"`
	// Release heals the faults on requests, so that held requests and responses go on. Other faults stay.
	Release bool `json:"release,omitempty" yaml:"release,omitempty"`
	// Within is the timeout of until and await (default: 1m), or how long run is repeated until it has the expected
	// result.
	Within workload.Duration `json:"within,omitempty" yaml:"within,omitempty"`
	// Figure names the number that until or run measures. The learner reads it if the step fails a check.
	Figure string `json:"figure,omitempty" yaml:"figure,omitempty" wording:"true"`
	// Unit is the unit of that number, such as ms, unless its metric has one.
	Unit string `json:"unit,omitempty" yaml:"unit,omitempty" wording:"true"`
}

// The values of a step's key await, and the target of a fault that stands for the node whose request was hit.
const (
	AwaitHit      = "hit"
	AwaitHeld     = "held"
	AwaitResponse = "response"
	Caller        = "{caller}"
)

// Send is the action of one user: an operation of a workload's mix, or all of its steps.
type Send struct {
	// Workload is the name of the workload. Default: the only one.
	Workload string `json:"workload,omitempty" yaml:"workload,omitempty" names:"workload,strict"`
	// Operation is the number of the operation in the mix. Default: 1.
	Operation int `json:"operation,omitempty" yaml:"operation,omitempty" jsonschema:"minimum=1"`
	// Timeout is how long this user waits for each response, if that is longer than the workload's timeout.
	Timeout workload.Duration `json:"timeout,omitempty" yaml:"timeout,omitempty"`
	// Prepare is a number of users who send only the workload's steps with prepare, such as a login. The step waits for
	// them. The next steps with send let these users go on, so a fault in between does not affect their preparation.
	Prepare int `json:"prepare,omitempty" yaml:"prepare,omitempty" jsonschema:"minimum=1,maximum=256"`
	// Again lets the user for whom a step has last waited repeat their request, if it has failed.
	Again bool `json:"again,omitempty" yaml:"again,omitempty"`
}

// TrafficStep changes a running workload.
type TrafficStep struct {
	// Workload is the name of the workload. Default: the only one.
	Workload string `json:"workload,omitempty" yaml:"workload,omitempty" names:"workload,strict"`
	// Rate is the new rate in requests per second.
	Rate float64 `json:"rate" yaml:"rate" jsonschema:"required,minimum=0"`
}

// Do is a task on the running lab. It is passed when its checks hold.
type Do struct {
	// Checks are the conditions that must all hold. Each check that holds gives its share of the points.
	Checks []Check `json:"checks" yaml:"checks" jsonschema:"required"`
	// All gives points only if every check holds. Use it if some checks hold before the learner has done anything.
	All bool `json:"all,omitempty" yaml:"all,omitempty"`
}

// Edit is a task on files. It is passed when the files of the copy, and the lab that runs from them, pass the checks.
type Edit struct {
	// Files are the files to edit, in the lab's folder.
	Files []string `json:"files" yaml:"files" jsonschema:"required"`
	// Settings are the only keys that may change in those of the files that are YAML, such as calls.*.budget or
	// services.vault.command.--fencing. Default: all.
	Settings []string `json:"settings,omitempty" yaml:"settings,omitempty"`
	// Checks are the conditions that must all hold. Each check that holds gives its share of the points.
	Checks []Check `json:"checks" yaml:"checks" jsonschema:"required"`
	// All gives points only if every check holds. Use it if some checks hold before the learner has done anything.
	All bool `json:"all,omitempty" yaml:"all,omitempty"`
}

// Check is a condition that holds or fails. It has exactly one of expect, command, file, history, survive and
// throughout.
type Check struct {
	// Text is a description of the check for the learner.
	Text string `json:"text" yaml:"text" jsonschema:"required,minLength=1" wording:"true"`
	// Figure names the number that expect or command measures, such as lost orders. The learner reads it if the check
	// fails.
	Figure string `json:"figure,omitempty" yaml:"figure,omitempty" wording:"true"`
	// Unit is the unit of that number, such as ms, unless its metric has one.
	Unit string `json:"unit,omitempty" yaml:"unit,omitempty" wording:"true"`
	// Steps are carried out first, in order. Their faults stay until the task's last check has ended.
	Steps []Step `json:"steps,omitempty" yaml:"steps,omitempty"`
	// Expect is an expectation, such as errors < 1%.
	Expect string `json:"expect,omitempty" yaml:"expect,omitempty" names:"expectation"`
	// Window is the length of the measurement for expect. Default: 10s.
	Window workload.Duration `json:"window,omitempty" yaml:"window,omitempty"`
	// Command is a command that runs in a node, with the expected result.
	Command *Command `json:"command,omitempty" yaml:"command,omitempty"`
	// Simulated means that the command needs only the node's image and files, and no running lab. Such checks run
	// first, in a container without a network, and files that fail them are not applied.
	Simulated bool `json:"simulated,omitempty" yaml:"simulated,omitempty" wording:"true"`
	// File is a file of the copy, with the expected contents.
	File *FileCheck `json:"file,omitempty" yaml:"file,omitempty"`
	// History is a history of the lab's clients, with the expected result of its check.
	History *History `json:"history,omitempty" yaml:"history,omitempty"`
	// Survive names the failures that users must not notice.
	Survive *Survive `json:"survive,omitempty" yaml:"survive,omitempty"`
	// Throughout names a workload whose users must notice nothing while the learner works.
	Throughout *Throughout `json:"throughout,omitempty" yaml:"throughout,omitempty"`
	// Within is how long the check is repeated until it holds. Default: it runs once.
	Within workload.Duration `json:"within,omitempty" yaml:"within,omitempty"`
	// Weight is the check's share of the points, relative to the sum of all weights. Default: 1.
	Weight int `json:"weight,omitempty" yaml:"weight,omitempty" jsonschema:"minimum=1,maximum=100"`
}

// ExitCannotSimulate is the exit code of a simulated check whose simulation lacks something that the program uses.
const ExitCannotSimulate = 77

// Throughout judges all requests of a workload since it started, also those before the check. It must be the first
// check of its task, which then leaves the traffic as the learner has set it.
type Throughout struct {
	// Workload is the name of the workload.
	Workload string `json:"workload" yaml:"workload" jsonschema:"required,minLength=1" names:"workload,strict"`
	// Failed is the number of requests that may fail. Default: 0.
	Failed int `json:"failed,omitempty" yaml:"failed,omitempty" jsonschema:"minimum=0"`
	// Reset are steps that undo the learner's work if the check fails, before the count starts again.
	Reset []Step `json:"reset" yaml:"reset" jsonschema:"required"`
}

// Survive is a set of faults that `ddsctl explore` tries, one after another. The check holds if users notice none of them.
type Survive struct {
	// Only are kinds of faults, nodes and links to try, such as kill or redis-*. Default: kill.
	Only []string `json:"only,omitempty" yaml:"only,omitempty"`
	// Skip are the ones to leave out.
	Skip []string `json:"skip,omitempty" yaml:"skip,omitempty"`
	// Errors is the fraction of requests that may fail because of a fault. Default: 0.05.
	Errors float64 `json:"errors,omitempty" yaml:"errors,omitempty" jsonschema:"minimum=0,maximum=1"`
}

// Command is a command that runs in a node of the lab.
type Command struct {
	// Node is the name of the node, such as redis-1. If a service has one replica, its node has the name of the
	// service.
	Node string `json:"node" yaml:"node" jsonschema:"required" names:"node,strict"`
	// Run is the command with its arguments. It does not run in a shell.
	Run []string `json:"run" yaml:"run" jsonschema:"required"`
	// User is the user that runs the command. Default: the container's user.
	User string `json:"user,omitempty" yaml:"user,omitempty"`
	// Timeout is the maximum duration of the command. Default: 10s.
	Timeout workload.Duration `json:"timeout,omitempty" yaml:"timeout,omitempty"`
	// Exit is the expected exit code. Default: 0.
	Exit int `json:"exit,omitempty" yaml:"exit,omitempty" jsonschema:"minimum=0,maximum=255"`
	// Match is a regular expression (RE2) that the output must match. With number, its first group is the number.
	Match string `json:"match,omitempty" yaml:"match,omitempty"`
	// Number is the range in which the output, a number, must be.
	Number *Range `json:"number,omitempty" yaml:"number,omitempty"`
}

// PrintsNumber reports whether the command's output is judged as a number. c may be nil.
func (c *Command) PrintsNumber() bool { return c != nil && c.Number != nil }

// Range is a range of numbers. It includes its bounds. A missing bound means no limit.
type Range struct {
	// Min is the lower bound.
	Min *float64 `json:"min,omitempty" yaml:"min,omitempty"`
	// Max is the upper bound.
	Max *float64 `json:"max,omitempty" yaml:"max,omitempty"`
}

// Contains reports whether v is in the range.
func (r Range) Contains(v float64) bool {
	return (r.Min == nil || v >= *r.Min) && (r.Max == nil || v <= *r.Max)
}

// FileCheck is a check of a file in the copy.
type FileCheck struct {
	// Path is the path of the file in the lab's folder.
	Path string `json:"path" yaml:"path" jsonschema:"required"`
	// Match is a regular expression (RE2) that a line must match.
	Match string `json:"match" yaml:"match" jsonschema:"required"`
	// Absent inverts the check: no line may match.
	Absent bool `json:"absent,omitempty" yaml:"absent,omitempty"`
}

// Hint is a hint for the learner.
type Hint struct {
	// Text is the hint, in Markdown.
	Text string `json:"text" yaml:"text" jsonschema:"required,minLength=1"`
	// Cost is the number of points that the hint costs. Default: 0.
	Cost int `json:"cost,omitempty" yaml:"cost,omitempty" jsonschema:"minimum=0,maximum=100"`
}
