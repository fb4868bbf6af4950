package roster

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
)

// maxRecords is the number of records that one student can have. The store changes them in one transaction.
const maxRecords = 10

// Merge returns the students that change if the record duplicate becomes a part of the student kept. Both are IDs.
// No name or identifier changes.
func Merge(known []class.Student, duplicate, kept string) ([]class.Student, error) {
	from, into := find(known, duplicate), find(known, kept)
	records := slices.Concat(into.Records(), from.Records())
	switch {
	case from.ID == "" || into.ID == "" || from.MergedInto != "" || into.MergedInto != "":
		return nil, errors.New("one of the two records is no longer in the class")
	case duplicate == kept:
		return nil, fmt.Errorf("both names mean the same record of %s", into.Name)
	case hasIdentifier(from) && !hasIdentifier(into):
		return nil, fmt.Errorf("%s has no number, login or e-mail address, so exports would lose those of %s: "+
			"name the duplicate first, and then the record to keep", into.Name, described(listed(from)))
	case into.Dropped && !from.Dropped:
		return nil, fmt.Errorf("%s is dropped: first use --readmit", into.Name)
	case len(records) > maxRecords:
		return nil, fmt.Errorf("a student can have at most %d records", maxRecords)
	}
	into.Merged = strings.Join(records[1:], " ")
	changed := []class.Student{into}
	for _, id := range from.Records() {
		s := find(known, id)
		s.MergedInto, s.Merged = kept, ""
		changed = append(changed, s)
	}
	return changed, nil
}

// Separate returns the students that change if a merged record becomes a student of its own again.
func Separate(known []class.Student, duplicate string) ([]class.Student, error) {
	from := find(known, duplicate)
	if from.MergedInto == "" {
		return nil, errors.New("this record was not merged, so there is nothing to undo")
	}
	into := find(known, from.MergedInto)
	others := slices.DeleteFunc(into.Records()[1:], func(id string) bool { return id == duplicate })
	into.Merged, from.MergedInto = strings.Join(others, " "), ""
	return []class.Student{into, from}, nil
}

// find returns the student with an ID, or the zero value.
func find(known []class.Student, id string) class.Student {
	if i := slices.IndexFunc(known, func(s class.Student) bool { return s.ID == id }); i >= 0 {
		return known[i]
	}
	return class.Student{}
}

func hasIdentifier(s class.Student) bool { return s.Number+s.Email+s.Login+s.CanvasID != "" }
