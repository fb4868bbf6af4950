package cell

// Head returns the beginning of a sanitized text that fits into the given number of columns.
func Head(text string, columns int) string {
	if simple(text) {
		return text[:min(len(text), max(columns, 0))]
	}
	used := 0
	for i, c := range text {
		used += runeWidth(c)
		if used > columns {
			return text[:i]
		}
	}
	return text
}

// Middle shortens a name that is wider than the given number of columns. It replaces the middle with "…", because names
// usually differ at the end: payments-gateway-eu-2 becomes paym…way-eu-2.
func Middle(text string, columns int) string {
	text = Sanitize(text)
	wide := Width(text)
	if wide <= columns {
		return text
	}
	if columns < 4 {
		return Head(text, columns)
	}
	head := Head(text, (columns-1)/3)
	tail := text
	for i := range text {
		if tail = text[i:]; Width(tail) <= columns-1-Width(head) {
			break
		}
	}
	return head + "…" + tail
}
