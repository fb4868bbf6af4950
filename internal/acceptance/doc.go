// Package acceptance tests ddsctl as its users use it: with command lines, in terminals, and by following its
// documents.
package acceptance
