package acceptance

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
	"mvdan.cc/sh/v3/syntax"

	"github.com/ddsctl/ddsctl/internal/cli"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
)

const programs = `(?:[A-Z_]+=\S* )*(?:bin/)?` +
	`(?:ddsctl|curl|docker|kubectl|make|go|git|export|sudo|redis-cli|for \w+ in) `

var (
	// unprompted matches a command in a block without prompts, or in the list `try` of a lab.
	unprompted = regexp.MustCompile(`^\s*(` + programs + `.*)`)
	// described matches a command with an explanation in a second column.
	described = regexp.MustCompile(`(?m)(\S) {3,}\S.*$`)
	// inSentence matches a command within a sentence.
	inSentence = regexp.MustCompile("`(" + programs + "[^`]+)`")
	// synopsis matches optional parts, which show that a command is not meant to be pasted.
	synopsis = regexp.MustCompile(` \[[A-Z-][^]]*\]`)
	// pythonBlock matches a program, whose lines can look like commands.
	pythonBlock = regexp.MustCompile("(?s)```python\n.*?```")
)

// pastable returns the commands of a text. A command may have several lines.
func pastable(text string, markdown bool) []string {
	text = guidetext.FillExcerpts(text, func(guidetext.Excerpt) string { return "" }) // source code is read, not pasted
	text = pythonBlock.ReplaceAllString(text, "")

	var commands []string
	fenced, open := false, false
	for line := range strings.Lines(guidetext.RemoveSamples(text)) {
		line = strings.TrimRight(line, "\n")
		code := fenced || strings.HasPrefix(line, "    ")
		if !markdown {
			line, code = strings.CutPrefix(strings.Replace(line, "  - run: ", "    run: ", 1), "    run: ")
		}
		typed, prompted := strings.CutPrefix(strings.TrimSpace(line), "$ ")
		bare := unprompted.FindStringSubmatch(line)
		switch {
		case strings.HasPrefix(strings.TrimSpace(line), "```"):
			fenced, open = !fenced, false
			continue
		case open && code:
			commands[len(commands)-1] += "\n" + line
		case code && prompted:
			commands = append(commands, typed)
		case code && bare != nil:
			commands = append(commands, bare[1])
		default:
			for _, span := range inSentence.FindAllStringSubmatch(line, -1) {
				commands = append(commands, synopsis.ReplaceAllString(span[1], ""))
			}
			open = false
			continue
		}
		last := commands[len(commands)-1]
		_, err := syntax.NewParser().Parse(strings.NewReader(last), "")
		open = syntax.IsIncomplete(err) || strings.HasSuffix(last, `\`)
	}
	return commands
}

var (
	escaped = regexp.MustCompile(`\\.`)
	// filePattern matches a pattern that is meant for the shell: it selects files, and so it has matches.
	filePattern = regexp.MustCompile(`^[\w./~-]*(/\*[\w./-]*|\*\.\w+)$`)
	history     = regexp.MustCompile(`![^\s=(]`)
	// subscript matches what zsh reads as a part of the variable before it: an index or a modifier.
	subscript = regexp.MustCompile(`^(\[|:[aAcehlPqQrstu&])`)
	bashOnly  = regexp.MustCompile(`\bread -\w*[pan]\b|\b(mapfile|shopt|PIPESTATUS|BASH_\w+)\b|\$\{!|\$\{\w+(,|\^|\[0)`)
)

// zshReserved lists variables that zsh ties to its own state.
var zshReserved = []string{"path", "status", "argv", "options", "commands", "history", "prompt", "signals", "watch"}

// zshReader finds what interactive zsh, the shell of macOS, reads differently from bash.
type zshReader struct {
	lists    []string // variables that earlier commands have set to several words
	problems []string
}

func (z *zshReader) refuse(found bool, problem string) {
	if found {
		z.problems = append(z.problems, problem)
	}
}

// read returns the problems of the next command of a document.
func (z *zshReader) read(command string) []string {
	z.problems = nil
	file, err := syntax.NewParser(syntax.KeepComments(true)).Parse(strings.NewReader(command), "")
	if err != nil {
		return []string{"it is no command: " + err.Error()}
	}
	outsideQuotes := command
	syntax.Walk(file, func(node syntax.Node) bool {
		switch n := node.(type) {
		case *syntax.Comment:
			z.refuse(true, "interactive zsh has no comments; move it into the text")
		case *syntax.SglQuoted:
			outsideQuotes = strings.Replace(outsideQuotes, "'"+n.Value+"'", "''", 1)
		case *syntax.Assign:
			z.assignment(n, command)
		case *syntax.CallExpr:
			z.call(n)
		case *syntax.WordIter:
			z.refuse(slices.Contains(zshReserved, n.Name.Value), "zsh reserves the variable "+n.Name.Value)
			z.arguments(n.Items)
		case *syntax.Word:
			z.variables(n.Parts)
		case *syntax.DblQuoted:
			z.variables(n.Parts)
		}
		return true
	})
	outsideQuotes = strings.ReplaceAll(escaped.ReplaceAllString(outsideQuotes, "_"), "$!", "_")
	z.refuse(described.MatchString(outsideQuotes), "its explanation would be arguments; move it into the text")
	z.refuse(history.MatchString(outsideQuotes), "! is taken from the history; use single quotes")
	z.refuse(bashOnly.MatchString(outsideQuotes), "only bash has "+bashOnly.FindString(outsideQuotes))
	return z.problems
}

func (z *zshReader) assignment(a *syntax.Assign, command string) {
	if a.Name == nil || a.Value == nil {
		return
	}
	z.refuse(slices.Contains(zshReserved, a.Name.Value), "zsh reserves the variable "+a.Name.Value)
	value := command[a.Value.Pos().Offset():a.Value.End().Offset()]
	if strings.Contains(value, " ") && !strings.Contains(value, "$(") {
		z.lists = append(z.lists, a.Name.Value)
	}
}

func (z *zshReader) call(call *syntax.CallExpr) {
	z.arguments(call.Args)
	if len(call.Args) == 0 || call.Args[0].Lit() != "echo" {
		return
	}
	for _, word := range call.Args[1:] {
		quoted, ok := word.Parts[0].(*syntax.SglQuoted)
		z.refuse(ok && !quoted.Dollar && strings.Contains(quoted.Value, `\`), "zsh's echo reads escapes; use printf")
	}
}

func (z *zshReader) arguments(words []*syntax.Word) {
	for _, word := range words {
		for i, part := range word.Parts {
			switch p := part.(type) {
			case *syntax.Lit:
				text := escaped.ReplaceAllString(p.Value, "_")
				pattern := strings.ContainsAny(text, "*?[") && text != "[" && !filePattern.MatchString(text)
				z.refuse(pattern, "zsh fails if no file matches "+p.Value+"; quote it")
				z.refuse(i == 0 && len(text) > 1 && text[0] == '=', "zsh looks for the program "+text[1:]+"; quote it")
			case *syntax.ParamExp:
				z.refuse(slices.Contains(z.lists, p.Param.Value), "zsh does not split $"+p.Param.Value+" into words")
			}
		}
	}
}

func (z *zshReader) variables(parts []syntax.WordPart) {
	for i := 1; i < len(parts); i++ {
		variable, isVariable := parts[i-1].(*syntax.ParamExp)
		text, isText := parts[i].(*syntax.Lit)
		if isVariable && isText && variable.Short {
			z.refuse(subscript.MatchString(text.Value), "zsh reads on after $"+variable.Param.Value+"; add braces")
		}
	}
}

func TestEveryCommandOfTheDocumentsCanBePastedIntoZsh(t *testing.T) {
	checked := 0
	check := func(where string, commands []string) {
		var z zshReader
		for _, command := range commands {
			checked++
			for _, problem := range z.read(command) {
				t.Errorf("%s: %s: %s", where, command, problem)
			}
		}
	}
	names := documents(t)
	for _, pattern := range []string{"labs/ch*/*/lab.yaml", "labs/ch*/*/answers.yaml", "testdata/*/README.md"} {
		found, err := filepath.Glob(repository + pattern)
		require.NoError(t, err)
		names = append(names, found...)
	}
	for _, name := range names {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		check(strings.TrimPrefix(name, repository), pastable(string(text), strings.HasSuffix(name, ".md")))
	}
	var examples func(cmd *cobra.Command)
	examples = func(cmd *cobra.Command) {
		commands := described.ReplaceAllString(cmd.Example, "$1") // a help text is a table of commands
		check("the help of "+cmd.CommandPath(), pastable("```\n"+commands+"\n```\n"+cmd.Long, true))
		for _, sub := range cmd.Commands() {
			examples(sub)
		}
	}
	examples(cli.Root(workspace.New(workspace.Config{}, console.New(nil, io.Discard, io.Discard))))
	require.Greater(t, checked, 1000, "too few documents found: this test looks in the wrong places")
	t.Logf("%d commands", checked)
}

func TestADocumentThatZshReadsDifferentlyIsFound(t *testing.T) {
	for document, refused := range map[string]bool{
		"    $ bin/ddsctl learn     # the map":                   true,
		"    ddsctl image list     lists the images":             true,
		"    $ curl http://127.0.0.1/a?b=1":                      true,
		"    $ curl 'http://127.0.0.1/a?b=1#c'":                  false,
		"Try `curl http://127.0.0.1/a?b=1`.":                     true,
		"Say `ddsctl lab up [LAB]`.":                             false,
		"```sh\n$ curl shop \\\n  --data a[0]=1\n```":            true,
		"```text\nddsctl lab exec redis redis-cli keys u:*\n```": true,
		"    $ ddsctl class import results/*.json":               false,
		`    $ echo "done!now"`:                                  true,
		`    $ echo 'done!now'; kill $!; [ a != b ]`:             false,
		"    $ [ a == b ]":                                       true,
		"    $ run='ddsctl lab exec'\n    $ $run web true":       true,
		"    $ ids=$(seq 3); echo $ids":                          false,
		`    $ curl "$host:a"`:                                   true,
		`    $ curl "${host}:a" $host:80`:                        false,
		"    $ for path in a b; do curl $path; done":             true,
		`    $ echo 'a\nb'`:                                      true,
		"    $ read -p name x":                                   true,
	} {
		commands := pastable(document, true)
		require.NotEmpty(t, commands, document)
		var z zshReader
		var problems []string
		for _, command := range commands {
			problems = append(problems, z.read(command)...)
		}
		require.Equal(t, refused, len(problems) > 0, "%s: %v", document, problems)
	}
}
