package server

import (
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/lib/quote"
)

// StudentShell writes commands for PowerShell on Windows, and for bash and zsh elsewhere. They are pasted into an
// interactive shell, so they have no comments, and must not end or reconfigure it.
type StudentShell struct {
	StudentSystem
	// URL returns the address of a file.
	URL func(Download) string
	// SelfSigned is set if curl cannot verify the server's certificate. The checksums still tie the files to the page.
	SelfSigned bool
}

func (s StudentShell) isPowerShell() bool { return s.OS == "windows" }

// Install returns the commands that download the programs into ~/ddsctl, and put that on the PATH of this shell.
func (s StudentShell) Install(programs Downloads) string {
	var lines []string
	for _, f := range programs {
		lines = append(lines, s.fetch(f)...)
	}
	for _, f := range programs { // only after all of them have arrived, because their versions must match
		lines = append(lines, s.place(f)...)
	}
	if s.isPowerShell() {
		return s.inFolder(append(lines, `$env:Path = "$HOME\ddsctl;$env:Path"`))
	}
	return s.inFolder(append(lines, exportPath))
}

const exportPath = `export PATH="$HOME/ddsctl:$PATH"`

// KeepPath returns the command that puts ~/ddsctl on the PATH of later terminals.
func (s StudentShell) KeepPath() string {
	switch s.OS {
	case "windows":
		return `[Environment]::SetEnvironmentVariable('Path', "$HOME\ddsctl;" + ` +
			`[Environment]::GetEnvironmentVariable('Path', 'User'), 'User')`
	case "darwin":
		return "echo '" + exportPath + "' >> ~/.zshrc"
	}
	return "echo '" + exportPath + "' >> ~/.bashrc"
}

// Import returns the commands that download files with images, import them, and delete the files.
func (s StudentShell) Import(images Downloads) string {
	var lines []string
	for _, f := range images {
		lines = append(lines, s.fetch(f)...)
		lines = append(lines, "ddsctl image import "+partial(f))
		if s.isPowerShell() {
			lines = append(lines, "if ($LASTEXITCODE) { return }", "Remove-Item "+partial(f))
		} else {
			lines = append(lines, "rm "+partial(f))
		}
	}
	return s.inFolder(lines)
}

// Join returns the command for joining. The name is "" for a personal link.
func (s StudentShell) Join(link, name string) string {
	if name == "" {
		return "ddsctl class join " + s.quote(link)
	}
	return "ddsctl class join " + s.quote(link) + " --name " + s.quote(name)
}

// partial returns the name of a file until it is verified. It depends on the content, so that curl never continues one
// version of a file with another.
func partial(f Download) string { return "ddsctl-" + f.SHA256[:8] + ".part" }

// fetch downloads a file, or the rest of it, and verifies it.
func (s StudentShell) fetch(f Download) []string {
	options := "--fail"
	if s.SelfSigned {
		options += " --insecure"
	}
	arguments := fmt.Sprintf("%s --continue-at - --output %s %s", options, partial(f), s.quote(s.URL(f)))
	if s.isPowerShell() { // its curl is another command
		const verify = "if ((Get-FileHash %[1]s).Hash -ne '%[2]s') { throw '%[1]s is incomplete or damaged' }"
		return []string{"curl.exe " + arguments, fmt.Sprintf(verify, partial(f), f.SHA256)}
	}
	verify := "sha256sum -c"
	if s.OS == "darwin" {
		verify = "shasum -a 256 -c"
	}
	return []string{
		"{ curl " + arguments + " || true; }", // it also fails if the file is complete already, so the checksum decides
		fmt.Sprintf("echo '%s  %s' | %s", f.SHA256, partial(f), verify),
	}
}

// place gives a verified program its name. The one for containers keeps the name under which ddsctl finds it.
func (s StudentShell) place(f Download) []string {
	name := "ddsctl"
	switch {
	case f.OS != s.OS:
		name = "ddsctl-linux-" + f.Arch
	case s.isPowerShell():
		name = "ddsctl.exe"
	}
	if s.isPowerShell() {
		return []string{"Move-Item -Force " + partial(f) + " " + name}
	}
	return []string{"chmod +x " + partial(f) + " && mv " + partial(f) + " " + name}
}

// inFolder joins commands so that they run in ~/ddsctl, until one of them fails. Windows PowerShell has no &&.
func (s StudentShell) inFolder(lines []string) string {
	if s.isPowerShell() {
		const begin = "& {\n$ErrorActionPreference = 'Stop'\n" +
			`New-Item -ItemType Directory -Force "$HOME\ddsctl" | Set-Location` + "\n"
		return begin + strings.Join(lines, "\n") + "\n}"
	}
	return "mkdir -p ~/ddsctl && cd ~/ddsctl &&\n" + strings.Join(lines, " &&\n")
}

func (s StudentShell) quote(word string) string {
	if s.isPowerShell() {
		return quote.ForPowerShell(word)
	}
	return quote.ForSh(word)
}
