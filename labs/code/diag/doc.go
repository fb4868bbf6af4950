// Package diag describes problems in text files with their file, line and column, and shows the line with a mark under
// the position.
package diag
