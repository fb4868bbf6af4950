package course

import "fmt"

// Onward returns a sentence about what follows a lesson, in Markdown. next is "" at the end of the path.
func Onward(next string) string {
	if next != "" {
		return fmt.Sprintf("The next lab is `%s`.", next)
	}
	return "No lab of your path is left: a look back and your final project come next."
}

// Continuation returns the words that tell a learner who stops how to go on. next is "" at the end of the path.
func Continuation(next string) string {
	if next != "" {
		return "`ddsctl learn` continues with " + next
	}
	return "`ddsctl learn` looks back on your path"
}
