package hostload

import "fmt"

// Tries is how often something is measured before its verdict stays unknown.
const Tries = 3

// Outcome is what a measurement says about a learner's work.
type Outcome int

// The outcomes. Only Held and Failed are verdicts. The others are unknown, and cost no points. Those of a
// failure are in the order of falling certainty.
const (
	Inconclusive Outcome = iota // there was nothing to judge
	Held
	Failed
	Missed   // it was late, which is a failure if it happens again
	Excused  // it was late, but so was the machine
	Doubtful // it failed, perhaps through the machine, and no other try can show that
)

// NotRepeated is the reason for the unknown verdict if Settle returns Missed.
const NotRepeated = "that did not happen again in a second measurement"

// repetitions has the reason for measuring again after an outcome.
var repetitions = map[Outcome]string{
	Inconclusive: "no verdict yet",
	Missed:       "one miss may be chance",
	Excused:      Mark,
}

// Settle is the rule by which lessons, programs and designs get their verdicts. It calls measure up to Tries times, and
// returns the measurement that counts with its outcome, or the first error. again is "" in the first try. In the
// others, it is a text with the reason, which measure has to show.
//
// Luck earns no points: a pass does not count after a miss, and there is no try after two excused failures.
func Settle[T any](measure func(again string) (T, Outcome, error)) (T, Outcome, error) {
	var missed T
	seen, again := map[Outcome]int{}, ""
	for try := 1; ; try++ {
		m, o, err := measure(again)
		if err != nil {
			return m, Inconclusive, err
		}
		seen[o]++
		if o == Failed || seen[Missed] == 2 {
			return m, Failed, nil
		}
		if o == Missed {
			missed = m
		}
		final := o == Held || o == Doubtful || seen[Excused] == 2 || try == Tries
		if final && seen[Missed] > 0 {
			return missed, Missed, nil
		}
		if final {
			return m, o, nil
		}
		again = fmt.Sprintf("%s, try %d of %d", repetitions[o], try+1, Tries)
	}
}

// Advice returns what a learner is told with an unknown verdict. again is the next step, such as "check again".
func Advice(again string) string {
	return fmt.Sprintf("This does not count as an attempt, and costs no points. Close other programs, and %s.", again)
}
