//go:build linux

package capture

import (
	"fmt"

	"golang.org/x/net/bpf"
)

// maxInstructions is the kernel's limit for a filter.
const maxInstructions = 4096

// label is the target of a jump. It must be placed after the jump.
type label int

// program is a classic BPF program with labels.
type program struct {
	instructions []bpf.Instruction
	places       []int         // of the labels
	jumps        map[int]label // by their places
}

func (p *program) add(instructions ...bpf.Instruction) {
	p.instructions = append(p.instructions, instructions...)
}

func (p *program) label() label {
	p.places = append(p.places, 0)
	return label(len(p.places) - 1)
}

func (p *program) place(l label) { p.places[l] = len(p.instructions) }

func (p *program) jump(to label) {
	if p.jumps == nil {
		p.jumps = map[int]label{}
	}
	p.jumps[len(p.instructions)] = to
	p.add(bpf.Jump{})
}

// jumpIf compares the register A with a value. It takes two instructions, because a conditional jump is short.
func (p *program) jumpIf(test bpf.JumpTest, value uint32, to label) {
	p.add(bpf.JumpIf{Cond: test, Val: value, SkipFalse: 1})
	p.jump(to)
}

func (p *program) assemble() ([]bpf.RawInstruction, error) {
	if len(p.instructions) > maxInstructions {
		return nil, fmt.Errorf("the lab has too many addresses: its packet filter needs %d instructions, and the limit is %d",
			len(p.instructions), maxInstructions)
	}
	for at, to := range p.jumps {
		p.instructions[at] = bpf.Jump{Skip: uint32(p.places[to] - at - 1)}
	}
	return bpf.Assemble(p.instructions)
}

func load(variable int) bpf.Instruction     { return bpf.LoadScratch{Dst: bpf.RegA, N: variable} }
func store(variable int) bpf.Instruction    { return bpf.StoreScratch{Src: bpf.RegA, N: variable} }
func constant(value uint32) bpf.Instruction { return bpf.LoadConstant{Dst: bpf.RegA, Val: value} }

func compute(op bpf.ALUOp, value uint32) bpf.Instruction {
	return bpf.ALUOpConstant{Op: op, Val: value}
}
