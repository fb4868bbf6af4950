// Package manifesttest has the tests of the labs' hand-written manifests, and of the sections "In Kubernetes" that
// use them.
package manifesttest
