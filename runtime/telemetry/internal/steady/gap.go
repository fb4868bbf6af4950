package steady

// gap is a run of slots without requests. It includes from and excludes to.
type gap struct{ from, to int }

// gaps returns the gaps between slots with requests, and the number of slots after the last request.
func gaps(slots []Slot) (between []gap, silent int) {
	last := -1
	for i := range slots {
		if slots[i].Requests == 0 {
			continue
		}
		if last >= 0 && i > last+1 {
			between = append(between, gap{last + 1, i})
		}
		last = i
	}
	return between, len(slots) - 1 - last
}

// stopped returns the index of the first slot of the final silence if that is much longer than any pause before it, or
// else 0. The test of the rate would take long to notice the end of a few regular requests.
func stopped(slots []Slot) int {
	const minSlots, factor = 8, 3
	between, silent := gaps(slots)
	busy, longest := 0, 0
	for i := range slots {
		if slots[i].Requests > 0 {
			busy++
		}
	}
	for _, g := range between {
		longest = max(longest, g.to-g.from)
	}
	if busy < minSlots || silent < factor*(longest+1) {
		return 0
	}
	return len(slots) - silent
}

// wholeBatches shortens a period with many gaps so that it starts as long after a batch as it ends after one. Otherwise
// the rate would rise with every batch and fall until the next one.
func wholeBatches(slots []Slot) []Slot {
	between, silent := gaps(slots)
	if len(between) < 2 || between[0].to > len(slots)/2 {
		return slots
	}
	return slots[min(between[0].from+silent, between[0].to):]
}
