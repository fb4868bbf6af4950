// Package stored knows what ddsctl keeps on the user's machine without being given a path: where it is, how large it
// is, and which records are old. Each record has a name of its own, and only `ddsctl doctor --prune` removes one.
package stored

import (
	"crypto/rand"
	"path/filepath"
	"strings"
	"time"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// DebugLogs is the pattern for the names of debug logs, which are in the temporary folder.
const DebugLogs = "ddsctl-debug-*.log"

func stateFolder() string { return filepath.Join(xdg.StateHome, "ddsctl") }

// Experiments returns the folder with the evidence of experiments.
func Experiments() string { return filepath.Join(stateFolder(), "experiments") }

// Logs returns the folder with the logs of private copies, and with the responses that reports leave out.
func Logs() string { return filepath.Join(stateFolder(), "logs") }

var notInNames = lazyre.New(`[^\pL\pN]+`)

// Name returns the words of a text as the name of a file.
func Name(text string) string { return strings.Trim(notInNames.ReplaceAllString(text, "-"), "-") }

// NewName returns a name that no other record has, such as shop-kill-db-20260102-030405-k3x7ab.
func NewName(text string, at time.Time) string {
	const maxLetters = 50 // of up to four bytes each, and a name can have 255
	letters := []rune(Name(text))
	words := string(letters[:min(len(letters), maxLetters)])

	return Name(words + at.Format(" 20060102-150405 ") + strings.ToLower(rand.Text()[:6]))
}

// NewLog returns a path in Logs that no other log has.
func NewLog(subject string) string { return filepath.Join(Logs(), NewName(subject, time.Now())+".log") }
