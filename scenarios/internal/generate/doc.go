// Package generate generates the requests of a workload from a seed: when they are due, and their keys, values and
// operations.
package generate
