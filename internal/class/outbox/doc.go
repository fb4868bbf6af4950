// Package outbox prepares a student's work for the class, and keeps it on the student's disk until the server has it.
package outbox
