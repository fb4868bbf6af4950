package format

// retitled contains today's titles of the steps of the catalogue's lessons, by lab and by their former titles. Stored
// progress and recordings name steps by their titles.
var retitled = map[string]map[string]string{
	"doc-search":     {"One leaf for comparison": "Four leaves at once"},
	"image-pipeline": {"Your own picture": "Your own image", "A closed lane": "Kill a shard"},
	"kafka-pubsub":   {"Kill a reader": "Kill a consumer"},
	"signup-flow":    {"Count the letters": "Count the emails", "Pause a reader": "Pause a consumer"},
}

// CurrentTitle returns the title that a step of a lesson has today. It returns any other text unchanged.
func CurrentTitle(lab, title string) string {
	if current, changed := retitled[lab][title]; changed {
		return current
	}
	return title
}

// FormerTitle is the reverse of CurrentTitle.
func FormerTitle(lab, title string) string {
	for former, current := range retitled[lab] {
		if current == title {
			return former
		}
	}
	return title
}
