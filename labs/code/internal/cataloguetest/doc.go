// Package cataloguetest has the tests that check the labs of the catalogue themselves.
package cataloguetest
