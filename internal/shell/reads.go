package shell

import (
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

// filters are programs that only turn text into other text.
var filters = []string{"cut", "echo", "grep", "head", "seq", "sort", "tail", "tr", "uniq", "wc"}

// getOptions are options of curl that leave its request a GET or a HEAD.
var getOptions = []string{"-s", "--silent", "-i", "--include", "-I", "--head", "-k", "--insecure", "-w", "--write-out",
	"-H", "--header", "-b", "--cookie", "--max-time"}

// OnlyReads reports whether a line is known to do nothing but fetch pages, show a lab's files and filter text.
func OnlyReads(line string) bool {
	file, err := parse(line)
	if err != nil {
		return false
	}
	reads := true
	syntax.Walk(file, func(node syntax.Node) bool {
		switch node := node.(type) {
		case *syntax.Redirect:
			reads = false
		case *syntax.CallExpr:
			reads = reads && callReads(node)
		}
		return reads
	})
	return reads
}

func callReads(call *syntax.CallExpr) bool {
	var words []string
	for _, arg := range call.Args {
		var word strings.Builder
		_ = syntax.NewPrinter().Print(&word, arg) // a Builder accepts everything
		words = append(words, strings.Trim(word.String(), `'"`))
	}
	switch {
	case len(words) == 0: // an assignment
		return true
	case words[0] == "curl":
		return !slices.ContainsFunc(words, func(word string) bool {
			return strings.HasPrefix(word, "$") || strings.HasPrefix(word, "-") && !slices.Contains(getOptions, word)
		})
	case words[0] == ddsctl:
		return len(words) > 2 && words[1] == "lab" && words[2] == "show"
	}
	return slices.Contains(filters, words[0])
}
