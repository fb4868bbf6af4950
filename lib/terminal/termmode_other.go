//go:build !linux && !darwin

package terminal

import "golang.org/x/term"

type settings = term.State

func read(fd int) (*settings, error) { return term.GetState(fd) }
