package program

import (
	"crypto/sha256"
	"debug/buildinfo"
	"debug/elf"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/ddsctl/ddsctl/lib/hint"
)

var machines = map[elf.Machine]string{elf.EM_X86_64: "amd64", elf.EM_AARCH64: "arm64", elf.EM_386: "386", elf.EM_ARM: "arm",
	elf.EM_RISCV: "riscv64", elf.EM_PPC64: "ppc64le", elf.EM_S390: "s390x", elf.EM_LOONGARCH: "loong64"}

// Inspect returns the properties of an executable. It returns an error if the file cannot run on its own in an image,
// because it is not for Linux or is linked dynamically.
func Inspect(path string) (Program, error) {
	file, err := os.Open(path)
	if err != nil {
		return Program{}, fmt.Errorf("executable for the containers: %w", err)
	}
	defer func() { _ = file.Close() }()
	info, err := file.Stat()
	if err != nil {
		return Program{}, fmt.Errorf("executable for the containers: %w", err)
	}
	executable, err := elf.NewFile(file)
	if err != nil {
		return Program{}, fmt.Errorf("%s is not a Linux executable", path)
	}
	for _, segment := range executable.Progs {
		if segment.Type == elf.PT_INTERP {
			return Program{}, hint.Wrap(fmt.Errorf("%s is linked dynamically and cannot run in an image without libraries", path), "build it with CGO_ENABLED=0 (`make build` does)")
		}
	}
	p := Program{Path: path, Size: info.Size(), Arch: machines[executable.Machine], ID: buildID(executable)}
	if p.Arch == "" {
		p.Arch = executable.Machine.String()
	}
	if p.ID == "" {
		p.ID, err = digest(io.NewSectionReader(file, 0, info.Size()))
	}
	if err != nil {
		return Program{}, fmt.Errorf("read %s: %w", path, err)
	}
	return p, nil
}

// buildID returns the content hash that the Go linker stores in an executable, or "" if there is none. It saves reading
// the whole file every time a lab starts.
func buildID(executable *elf.File) string {
	section := executable.Section(".note.go.buildid")
	if section == nil {
		return ""
	}
	note, err := section.Data()
	if err != nil && !errors.Is(err, io.EOF) || len(note) < 16 {
		return ""
	}
	// The note's header is: size of the name ("Go\0\0"), size of the ID, type 4.
	nameSize, idSize := executable.ByteOrder.Uint32(note), executable.ByteOrder.Uint32(note[4:])
	if nameSize != 4 || executable.ByteOrder.Uint32(note[8:]) != 4 || idSize < 40 || int64(len(note)) < 16+int64(idSize) {
		return ""
	}
	return string(note[16 : 16+idSize])
}

// digest returns the SHA-256 of everything in r, in hexadecimal.
func digest(r io.Reader) (string, error) {
	sum := sha256.New()
	if _, err := io.Copy(sum, r); err != nil {
		return "", err
	}
	return hex.EncodeToString(sum.Sum(nil)), nil
}

func digestFile(path string) (string, error) {
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer func() { _ = file.Close() }()
	return digest(file)
}

// check verifies that a program matches the engine's architecture and this ddsctl's version.
func (s Self) check(path, arch string) (Program, error) {
	p, err := Inspect(path)
	if err != nil {
		return Program{}, err
	}
	if arch != "" && p.Arch != arch {
		return Program{}, fmt.Errorf("%s is for linux/%s, but the engine runs linux/%s", path, p.Arch, arch)
	}
	info, err := buildinfo.ReadFile(path)
	if err != nil {
		return Program{}, fmt.Errorf("%s: %w", path, err)
	}
	if info.Main.Path != s.Module || info.Main.Version != s.Version {
		return Program{}, fmt.Errorf("%s is %s %s, but the running ddsctl is %s", path, info.Main.Path, info.Main.Version, s.Version)
	}
	return p, nil
}
