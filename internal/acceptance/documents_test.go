package acceptance

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/cli"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/lib/shellword"
)

// documents are the texts that tell people what to type.
func documents(t *testing.T) []string {
	t.Helper()
	var all []string
	for _, pattern := range []string{
		"*.md", "docs/*.md", "docs/*/*.md", "images/*.md", "images/*/README.md", "images/node/*/README.md",
		"labs/ch*/*/guide.md",
	} {
		found, err := filepath.Glob(repository + pattern)
		require.NoError(t, err)
		require.NotEmpty(t, found, pattern)
		all = append(all, found...)
	}
	// The command reference repeats the help texts, which are checked themselves.
	return slices.DeleteFunc(all, func(name string) bool { return filepath.Base(name) == "commands.md" })
}

// call is a ddsctl command line found in a document.
type call struct {
	args  []string
	alone bool // the line contains nothing else: no pipe and no second command
	typed bool // a line to type, not code within a sentence
}

var (
	// started matches the beginning of a command in a line of shell.
	started = regexp.MustCompile(`(?:^|[;&|(]\s*|\b(?:do|then|if|while|time)\s+)ddsctl(?:\s|$)`)
	// spanned matches code within a sentence.
	spanned = regexp.MustCompile("`(ddsctl [^`]+)`")
	// remark matches an explanation after a command, separated by spaces.
	remark = regexp.MustCompile(`\s+#\s.*$|\s{3,}.*$`)
	// substitution matches a command whose output is an argument.
	substitution = regexp.MustCompile(`\$\([^)]*\)`)
	// firstCommand matches a line up to its first operator or redirection outside quotes.
	firstCommand = regexp.MustCompile(`^((?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|.)*?)(?:\s\d>|[;&|<>]|$)`)
)

// callsOf returns the ddsctl command lines in a document: lines to type, which are indented or fenced, and code within
// sentences.
func callsOf(t *testing.T, text string) []call {
	var calls []call
	fenced := false
	for line := range strings.Lines(guidetext.RemoveSamples(text)) {
		line = strings.TrimRight(line, "\n")
		if strings.HasPrefix(strings.TrimSpace(line), "```") {
			fenced = !fenced
			continue
		}
		if fenced || strings.HasPrefix(line, "    ") {
			line = strings.TrimPrefix(strings.TrimSpace(line), "$ ")
			calls = append(calls, callsIn(t, line, true)...)
			continue
		}
		for _, span := range spanned.FindAllStringSubmatch(line, -1) {
			calls = append(calls, callsIn(t, span[1], false)...)
		}
	}
	return calls
}

func callsIn(t *testing.T, line string, typed bool) []call {
	line = remark.ReplaceAllString(line, "")
	var calls []call
	for _, at := range started.FindAllStringIndex(line, -1) {
		start := at[0] + strings.Index(line[at[0]:at[1]], "ddsctl")
		rest := line[start:]
		if strings.HasSuffix(line[:start], "(") { // $(ddsctl ...)
			rest, _, _ = strings.Cut(rest, ")")
		}
		rest = substitution.ReplaceAllString(rest, "$$OUTPUT")
		first := firstCommand.FindStringSubmatch(rest)
		words, err := shellword.Split(first[1])
		require.NoError(t, err, line)
		calls = append(calls, call{args: words[1:], alone: start == 0 && first[1] == rest, typed: typed})
	}
	return calls
}

// placeholder matches a word that stands for others: SLUG, [LAB], ..., A|B.
var placeholder = regexp.MustCompile(`^(\[.*|.*\]|\.\.\.|[A-Z][A-Z|.-]+)$`)

// newRoot returns the program's tree of commands.
func newRoot() *cobra.Command {
	return cli.Root(workspace.New(workspace.Config{}, console.New(nil, io.Discard, io.Discard)))
}

// resolve checks a command line against the program's own commands, flags and arguments, and returns the command.
func resolve(c call) (*cobra.Command, error) {
	if slices.ContainsFunc(c.args, func(word string) bool { return strings.HasPrefix(word, "-") }) {
		return resolveIn(newRoot(), c)
	}
	return resolveIn(rootWithoutFlags(), c)
}

// rootWithoutFlags is shared, because it takes longer to build the tree than to check a line. Tests that call resolve
// must not run in parallel.
var rootWithoutFlags = sync.OnceValue(newRoot)

// resolveIn is like resolve. The flags of the line stay set in root, so only lines without flags can share one.
func resolveIn(root *cobra.Command, c call) (*cobra.Command, error) {
	root.InitDefaultCompletionCmd(c.args...)
	root.InitDefaultHelpCmd()
	cmd, rest, err := root.Find(c.args)
	if err != nil {
		return nil, err
	}
	cmd.InitDefaultHelpFlag()
	if cmd.HasSubCommands() && cmd.Use == cmd.Name() { // a group, without arguments of its own
		if len(rest) > 0 && !placeholder.MatchString(rest[0]) && !strings.HasPrefix(rest[0], "-") {
			return nil, command.UnknownSubcommand(cmd, rest)
		}
		return cmd, nil
	}
	if !c.typed { // a sentence may name a command without its arguments
		rest = slices.DeleteFunc(slices.Clone(rest), func(word string) bool { return word == "..." || strings.HasPrefix(word, "[") })
	}
	if err := cmd.ParseFlags(rest); err != nil {
		return nil, err
	}
	if !c.typed {
		return cmd, nil
	}
	if err := cmd.ValidateRequiredFlags(); err != nil {
		return nil, err
	}
	return cmd, cmd.ValidateArgs(cmd.Flags().Args())
}

// TestEveryCommandLineOfTheDocumentsIsReal parses the command lines in documents, guides and help texts with the
// program's own commands, and looks up the names in them.
func TestEveryCommandLineOfTheDocumentsIsReal(t *testing.T) {
	names := readLabNames(t)
	checked := 0
	results := map[string]error{} // many lines occur in several documents
	check := func(where string, c call) {
		checked++
		inGuide := strings.HasSuffix(where, "guide.md")
		key := fmt.Sprintf("%q %t %t", c.args, c.typed, inGuide)
		if _, known := results[key]; !known {
			results[key] = checkCall(c, inGuide, names)
		}
		if err := results[key]; err != nil {
			t.Errorf("%s: ddsctl %s: %v", where, strings.Join(c.args, " "), err)
		}
	}
	for _, name := range documents(t) {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		for _, c := range callsOf(t, string(text)) {
			check(strings.TrimPrefix(name, repository), c)
		}
	}
	var examples func(cmd *cobra.Command)
	examples = func(cmd *cobra.Command) {
		for line := range strings.Lines(cmd.Example) {
			for _, c := range callsIn(t, strings.TrimSpace(line), true) {
				check("the help of "+cmd.CommandPath(), c)
			}
		}
		for _, sub := range cmd.Commands() {
			examples(sub)
		}
	}
	examples(newRoot())
	require.Greater(t, checked, 300, "too few documents found: this test looks in the wrong places")
	t.Logf("%d command lines", checked)
}

// checkCall returns an error if a command line is not real, or names something that no lab has.
func checkCall(c call, inGuide bool, names labNames) error {
	cmd, err := resolve(c)
	if err != nil {
		return err
	}

	// A guide also uses nodes and workloads that its earlier commands create. TestLabs runs those lines.
	mayBeCreated := inGuide && strings.Contains(cmd.Use, "[LAB]")
	if !c.typed || mayBeCreated {
		return nil
	}
	return names.check(cmd)
}

func TestACommandLineThatIsNotRealIsFound(t *testing.T) {
	for text, wrong := range map[string]bool{
		"    $ ddsctl lab up sharded-redis   # a remark": false,
		"    $ ddsctl lab upp sharded-redis":             true,
		"    $ ddsctl lab up sharded-redis --nme x":      true,
		"    $ ddsctl lab init sharded-redis":            true,
		"Say `ddsctl lab init` and `ddsctl lab up LAB`.": false,
		"Say `ddsctl lab inti`.":                         true,
		"    $ sleep 1; ddsctl lab lst | less":           true,
	} {
		calls := callsOf(t, text)
		require.NotEmpty(t, calls, text)
		found := false
		for _, c := range calls {
			_, err := resolve(c)
			found = found || err != nil
		}
		require.Equal(t, wrong, found, text)
	}
}

func TestASampleOfOutputIsNoCommandLine(t *testing.T) {
	require.Empty(t, callsOf(t, "```sh\n$ curl shop\n#> down (ddsctl lab's proxy)\n```\n"))
}

// cheap lists commands that are quick and need no engine. The lab tests run all commands of the guides.
var cheap = []string{"lab list", "lab show", "lab init", "lab lint", "lab migrate", "lab seal", "lab schema", "lab export",
	"scenario list", "scenario show", "scenario lint", "scenario schema", "exercise list", "image docs", "version"}

// TestCheapCommandLinesOfTheDocumentsWork runs them in order, each document in a folder of its own.
func TestCheapCommandLinesOfTheDocumentsWork(t *testing.T) {
	ran := 0
	for _, name := range documents(t) {
		if strings.Contains(name, "guide.md") {
			continue
		}
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		t.Run(strings.TrimPrefix(name, repository), func(t *testing.T) {
			t.Chdir(t.TempDir())
			t.Setenv("DOCKER_HOST", noEngine(t))
			t.Setenv("XDG_STATE_HOME", t.TempDir())
			for _, c := range callsOf(t, string(text)) {
				if !c.typed || !c.alone || needs(c.args) {
					continue
				}
				cmd, err := resolve(c)
				if err != nil || !slices.Contains(cheap, strings.TrimPrefix(cmd.CommandPath(), "ddsctl ")) {
					continue
				}
				ran++
				var out, words bytes.Buffer
				if code := cli.Run(t.Context(), c.args, strings.NewReader(""), &out, &words); code != exit.Done {
					t.Errorf("ddsctl %s: exit code %d: %s", strings.Join(c.args, " "), code, words.String())
				}
			}
		})
	}
	require.Greater(t, ran, 5)
	t.Logf("ran %d", ran)
}

// needs reports whether a command refers to something that only the reader has: a placeholder, a file or a running lab.
func needs(args []string) bool {
	if len(args) < 2 {
		return false
	}
	if len(args) == 2 && (args[1] == "show" || args[0] == "exercise") {
		return true
	}
	for i, word := range args {
		if placeholder.MatchString(word) {
			return true
		}
		made := args[1] == "init" && i == len(args)-1 && !slices.Contains(args, "--from-compose")
		if workspace.LooksLikePath(word) || strings.HasSuffix(word, ".yaml") {
			if _, err := os.Stat(word); err != nil && !made {
				return true
			}
		}
	}
	return false
}

// TestEveryTargetOfTheDocumentsIsInTheMakefile checks the make targets that documents mention.
func TestEveryTargetOfTheDocumentsIsInTheMakefile(t *testing.T) {
	makefile, err := os.ReadFile(repository + "Makefile")
	require.NoError(t, err)
	target := regexp.MustCompile("(?m)(?:^    (?:\\$ )?|`)make ([a-z][a-z0-9-]*)")
	for _, name := range documents(t) {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		for _, found := range target.FindAllStringSubmatch(string(text), -1) {
			require.Regexp(t, `(?m)^`+regexp.QuoteMeta(found[1])+`:`, string(makefile), "%s: make %s", name, found[1])
		}
	}
}
