package calls

// remarks returns the differences that the sweep cannot tell from an intention.
func (e evidence) remarks(user Response) (all []string) {
	if (e.fellBack() && user.Difference != "") || e.shortened() {
		all = append(all, "the user gets a success that differs from the usual one")
	}
	switch next := e.next; {
	case next.altered:
		all = append(all, "afterwards, all users get a response that differs from the earlier ones in a detail")
	case next.waited <= noticeable:
	case next.varied:
		all = append(all, "afterwards, some users get another response, which may be another version of the page")
	case !e.try.kind.Kills && !e.try.Call.Cold:
		all = append(all, "the next users also suffer, until the system recovers by itself")
	}
	return all
}
