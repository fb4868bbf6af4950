package format

import (
	_ "embed"

	"github.com/ddsctl/ddsctl/labs/code/strict"
)

// comments contains the doc comments of the format's types by type and field, because a program does not contain its own
// comments. `go test ./labs/code/format -update` rewrites the file, and the test fails if it is out of date.
//
//go:embed comments.json
var comments []byte

// SchemaID is the identifier of the schema.
const SchemaID = "https://ddsctl.dev/schema/lab.json"

// Schema returns the JSON Schema of lab.yaml, which is generated from the Go types. Editors use it to complete keys and
// mark mistakes:
//
//	# yaml-language-server: $schema=lab.schema.json
func Schema() ([]byte, error) { return strict.Schema(&Lab{}, SchemaID, "lab.yaml", comments) }

//go:generate go test -run ^TestTheCommentsAreThoseOfTheTypes$ . -update
