package reqkind

import "bytes"

// This file marks the HTTP requests with which ddsctl reads statistics and checks readiness. The wire knows them by
// their ports, but only by this mark once a proxy of the project has passed them on.

// OwnUserAgent is the mark. The traffic client has another, because it stands for the project's users.
const OwnUserAgent = "ddsctl-probe"

// IsOwnMark reports whether a header is the mark.
func IsOwnMark(name, value []byte) bool {
	return string(value) == OwnUserAgent && bytes.EqualFold(name, []byte("user-agent"))
}
