// Package labs embeds the labs of the book. The code that opens, checks and copies them is in the folder code.
package labs

import "embed"

// Files has the folders chNN-PATTERN/SLUG and briefs/NAME.
//
//go:embed ch*-* briefs
var Files embed.FS
