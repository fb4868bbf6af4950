package exercise

// Strain returns a warning if the lab's programs waited for a processor during the sample, or "" if they did not.
//
// Deprecated: use Result.Strain, which is only set if that matters for a verdict.
func (s Sample) Strain() string { return s.Disturbance.Warning() }
