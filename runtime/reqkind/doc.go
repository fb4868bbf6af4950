// Package reqkind classifies the requests on a lab's links: reads and writes, background traffic, ddsctl's own probes,
// and connections that cannot be read. It also matches their operations with patterns.
package reqkind
