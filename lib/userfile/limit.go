package userfile

import (
	"fmt"
	"strconv"
)

// Limit is one of the limits for the files of users. docs/reference.md lists them.
type Limit int

// The limits for the size of a file or a line, in bytes.
const (
	Text      Limit = iota // lab.yaml, answers, guides, scenarios and models
	Compose                // Compose files, and the files that they name
	Workload               // a workload in a file of its own
	Data                   // evidence, results, progress, request bodies and the CSV file of a workload
	Recording              // recordings and runs
	Line                   // one line of a recording
)

// The limits for what a YAML file or a file with variables contains.
const (
	Depth          Limit = iota + Line + 1 // levels of lists and mappings
	Keys                                   // keys of one mapping
	Path                                   // bytes of all keys that lead to one value
	Documents                              // YAML documents, counted for each time that they are included
	Entries                                // values, with aliases expanded
	ComposeEntries                         // the same for a Compose project
	Symbols                                // characters that can start a YAML token
	Expansion                              // bytes of text, with aliases and variables expanded
	Defaults                               // variables with a default in one line
	Variables                              // lines and uses of variables in a file with variables
)

// The limits for what the CSV file of a workload contains.
const (
	Rows    Limit = iota + Variables + 1 // lines
	RowSize                              // bytes of one line
	Columns                              // as many as a sheet of Excel
)

// The limits for the size of a project.
const (
	Services Limit = iota + Columns + 1
	Replicas       // of one service
	Nodes          // replicas of all services
	Links          // pairs of nodes that are linked
)

const (
	mib = 1 << 20
	gib = 1 << 30
)

var limits = [...]struct {
	max     int64
	message string // with a verb for max
}{
	Text:      {1 * mib, "is larger than %s: check that it is the right file, or shorten it"},
	Compose:   {4 * mib, "is larger than %s: check that it is the right file, or split it"},
	Workload:  {4 * mib, "is larger than %s: check that it is the right file, or shorten its trace"},
	Data:      {128 * mib, "is larger than %s: check that it is the right file"},
	Recording: {2 * gib, "is larger than %s: check that it is the right file, or record a shorter time"},
	Line:      {64 * mib, "is longer than %s: check that the file is a recording"},

	Depth:          {100, "is nested more than %s levels deep: look for a missing bracket, or an alias inside its own anchor"},
	Keys:           {10_000, "has more than %s keys in one mapping: remove some"},
	Path:           {1024, "has keys that are together longer than %s bytes on the way to one value: shorten them"},
	Documents:      {1000, "has more than %s YAML documents and included files: join some"},
	Entries:        {100_000, "has more than %s entries after aliases are expanded: use fewer entries or aliases"},
	ComposeEntries: {200_000, "has more than %s entries after aliases are expanded: use fewer aliases, includes, extends or ports"},
	Symbols:        {300_000, "has more than %s of YAML's symbols, such as brackets, commas and dashes: shorten it"},
	Expansion:      {32 * mib, "has more than %s of text after aliases and variables are expanded: repeat long values less often"},
	Defaults:       {500, "has more than %s variables with a default in one line: split the line"},
	Variables:      {100_000, "has more than %s lines and uses of variables: remove some"},

	Rows:    {5_000_000, "has more than %s lines: remove some, because rows are used again after the last one"},
	RowSize: {1 * mib, "has a line that is longer than %s: check that it is a CSV file"},
	Columns: {16_384, "has more than %s columns: put each record into a line of its own"},

	Services: {1000, "has more than %s services: split the project"},
	Replicas: {1000, "has more than %s replicas: use fewer, or try thousands with `ddsctl scenario simulate`"},
	Nodes:    {5000, "has more than %s nodes: use fewer replicas"},
	Links:    {100_000, "has more than %s links between its nodes: use fewer replicas, or list its links in lab.yaml"},
}

// Max returns the largest value that is allowed.
func (l Limit) Max() int64 { return limits[l].max }

// String returns Max as messages and documents write it, such as "4 MiB".
func (l Limit) String() string {
	switch n := l.Max(); {
	case n%gib == 0:
		return fmt.Sprintf("%d GiB", n/gib)
	case n%mib == 0:
		return fmt.Sprintf("%d MiB", n/mib)
	default:
		return strconv.FormatInt(n, 10)
	}
}

// Check returns an error if n is past the limit. Its text names the limit and the next step, and starts with a verb: the
// caller puts a name or a position before it.
func (l Limit) Check(n int64) error {
	if n > l.Max() {
		return fmt.Errorf(limits[l].message, l)
	}
	return nil
}
