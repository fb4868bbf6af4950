package stored

// isAnothers returns false, because each user has a temporary folder of their own.
func isAnothers(string) bool { return false }
