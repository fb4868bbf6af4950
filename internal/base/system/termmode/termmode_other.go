//go:build !linux && !darwin

package termmode

import "golang.org/x/term"

type settings = term.State

func read(fd int) (*settings, error) { return term.GetState(fd) }
