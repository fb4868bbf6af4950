package check

// Words of a result that a lesson recognizes, to show them in a shorter form.
const (
	// AnswerPrefix precedes the learner's answer in the check of a question.
	AnswerPrefix = "your answer: "
	// Skipped is why a check has no verdict if its task had failed before it began.
	Skipped = "not checked, because an earlier check failed"
)
