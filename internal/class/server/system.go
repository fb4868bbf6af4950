package server

import (
	"slices"
	"strings"
)

// This file writes the commands that take a student from an empty laptop to the first lab, for the student's own shell.

// StudentSystem is a kind of laptop.
type StudentSystem struct {
	OS, Arch string // as Go names them
	Title    string
}

// ID identifies the system in forms.
func (s StudentSystem) ID() string { return s.OS + "-" + s.Arch }

// StudentSystems returns those that `make cross` builds for.
func StudentSystems() []StudentSystem {
	return []StudentSystem{
		{"linux", "amd64", "Linux or WSL 2, Intel or AMD"},
		{"linux", "arm64", "Linux or WSL 2, ARM"},
		{"darwin", "arm64", "Mac with Apple silicon"},
		{"darwin", "amd64", "Mac with Intel"},
		{"windows", "amd64", "Windows, Intel or AMD"},
		{"windows", "arm64", "Windows, ARM"},
	}
}

// ChooseSystem returns the system with an ID. Without one, it guesses from a browser's User-Agent. On macOS and
// Windows, that does not reveal the processor, so it assumes the more common one.
func ChooseSystem(id, userAgent string) StudentSystem {
	switch {
	case id != "":
	case strings.Contains(userAgent, "Windows"):
		id = "windows-amd64"
	case strings.Contains(userAgent, "Mac OS"):
		id = "darwin-arm64"
	case strings.Contains(userAgent, "aarch64"):
		id = "linux-arm64"
	}
	all := StudentSystems()
	return all[max(0, slices.IndexFunc(all, func(s StudentSystem) bool { return s.ID() == id }))]
}
