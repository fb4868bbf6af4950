// Package repotest tests the repository as a whole: its packages, documents, scripts and release configuration.
// It contains only tests.
package repotest
