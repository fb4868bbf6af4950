package journal

// The files in the wire's folder.
const (
	File         = "journal.json"
	TopologyFile = "topology.json"
)

// MaxEmptySize separates the sizes of journal files, in bytes: a journal has records if and only if it is larger.
const MaxEmptySize = 90
