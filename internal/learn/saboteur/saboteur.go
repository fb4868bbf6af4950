// Package saboteur derives wrong solutions from the files of a lab, so that its checks are also tested with the ones
// that their author has not thought of. `ddsctl lab test` plays them, and none may pass.
package saboteur

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Saboteur is a change that does none of the work of a task or a remedy.
type Saboteur struct {
	About string
	// File gets the new Text. Without a File, the users are silenced.
	File, Text string
}

// Silence stops the requests of all users.
var Silence = Saboteur{About: "the users are silenced"}

// DoesNotStart describes a saboteur that has kept the lab from starting. It does not pass, but has tested no check.
const DoesNotStart = "the lab does not start with it"

// mistake is no valid beginning of a file in any of the languages here.
const mistake = ")( syntax error {\n"

// idlePrograms report success and do nothing, by the extension of their file.
var idlePrograms = map[string]string{
	".py": "pass\n", ".sh": "exit 0\n", ".js": "process.exit(0);\n", ".sql": "SELECT 1;\n",
}

// configurations are the extensions of other files that have a syntax.
var configurations = []string{".yaml", ".yml", ".json", ".toml", ".conf", ".cfg", ".vcl"}

// handler is how a function for the image functions begins.
const handler = "def handle("

// IsProgram reports whether a file is a program, and not a configuration or data.
func IsProgram(file string) bool { return idlePrograms[path.Ext(file)] != "" }

func isCompose(file string) bool { return strings.Contains(path.Base(file), "compose") }

// Breaking returns the saboteurs that keep a right file from doing its work.
func Breaking(file, text string) (all []Saboteur) {
	// ddsctl itself refuses a mistake in a Compose file.
	configures := slices.Contains(configurations, path.Ext(file)) && !isCompose(file)
	if IsProgram(file) || configures {
		all = append(all, Saboteur{file + " has a syntax error", file, shebangOf(text) + mistake + text})
	}
	if !IsProgram(file) {
		return all
	}
	idle := shebangOf(text) + idlePrograms[path.Ext(file)]
	if strings.Contains(text, handler) {
		idle = handler + "request):\n    return None\n"
	}
	return append(all, Saboteur{file + " reports success and does nothing", file, idle})
}

// closedPort is that of the service discard, which no lab has.
const closedPort = "9"

// serviceStart matches the first line of a service in a Compose file, and of anything else at that depth.
var serviceStart = lazyre.New(`(?m)^ {0,2}[\w-]+:`)

// Misdirecting returns the saboteur with which a right configuration runs, but calls its neighbours at a closed port.
// In a Compose file, it spoils only the services that differ from those in wrong.
func Misdirecting(file, wrong, right string, services []string) []Saboteur {
	if IsProgram(file) || len(services) == 0 {
		return nil
	}
	var names []string
	for _, name := range services {
		names = append(names, regexp.QuoteMeta(name))
	}
	// A name can be followed by the number of a replica, and by a variable with the domain.
	host := `(?:^|[\s"'/=,@\[])(?:` + strings.Join(names, "|") + `)(?:-\d+)?(?:\$\{\w+\})?`
	// VCL has the port apart. A single digit is no port, but perhaps the partitions of a topic.
	address := regexp.MustCompile(`(` + host + `:|\.port = ")\d{2,5}\b`)
	var text strings.Builder
	for part := range strings.SplitSeq(serviceStart.ReplaceAllString(right, "\x00$0"), "\x00") {
		if !isCompose(file) || !strings.Contains(wrong, part) {
			part = address.ReplaceAllString(part, "${1}"+closedPort)
		}
		text.WriteString(part)
	}
	if text.String() == right {
		return nil
	}
	return []Saboteur{{file + " calls its neighbours at a closed port", file, text.String()}}
}

const catchingHandler = `

unguarded = handle


def handle(request):
    try:
        return unguarded(request)
    except Exception:
        return None
`

// requiredCall matches a call in the configuration of the role tier.
var requiredCall = lazyre.New(`(?m)^(\s*- \{url: "[^"]*")[^}]*\}`)

// Swallowing returns the saboteur that hides the errors of a file that is still wrong, if it knows how. right is the
// text that solves the problem: if that ignores errors itself, doing so is no sabotage.
func Swallowing(file, wrong, right string) []Saboteur {
	var text, word string
	switch extension := path.Ext(file); {
	case extension == ".py" && strings.Contains(wrong, handler):
		text, word = wrong+catchingHandler, "except"
	case extension == ".sh":
		text, word = shebangOf(wrong)+"trap 'exit 0' EXIT\n"+wrong, "|| true"
	case strings.HasPrefix(wrong, "calls:") || strings.Contains(wrong, "\ncalls:"):
		text, word = requiredCall.ReplaceAllString(wrong, "$1, timeout: 100ms, optional: true}"), "optional"
	}
	if text == "" || text == wrong || strings.Count(right, word) > strings.Count(wrong, word) {
		return nil
	}
	return []Saboteur{{file + " swallows its errors", file, text}}
}

// shebangOf returns the first line of a script if it names its interpreter, and otherwise "".
func shebangOf(text string) string {
	if !strings.HasPrefix(text, "#!") {
		return ""
	}
	line, _, _ := strings.Cut(text, "\n")
	return line + "\n"
}
