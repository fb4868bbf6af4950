package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/plural"
)

// rareFlags lists the flags that -h leaves out, for a command and its subcommands. They are not hidden: --help, the
// manual pages and the completion have them.
var rareFlags = map[string]string{
	"ddsctl":              "env-file project-directory profile no-wire no-submit",
	"ddsctl attach":       "no-client",
	"ddsctl class assign": "data personal wrong-cost tries labs zone",
	"ddsctl class roster": "data match merge unmerge readmit yes",
	"ddsctl class serve": "plain new-tokens rate-student rate-address " +
		"etcd-endpoints etcd-prefix etcd-user etcd-cacert etcd-cert etcd-key",
	"ddsctl dash":                 "after ascii interval size speed still",
	"ddsctl explore":              "skip hold recovery restart keep allow-host compare fail-if-worse model seed",
	"ddsctl fault inject":         "link random share seed distribution checksum burst connections after port network",
	"ddsctl fault inject request": "body then retry-after",
	"ddsctl implement":            "compare search seed",
	"ddsctl lab":                  "force-recreate no-wait renew-anon-volumes reset-variables",
	"ddsctl lab show":             "file free-ports trust",
	"ddsctl scenario":             "name out scale",
	"ddsctl traffic": "requests arrival ramp-over steps closed " +
		"expect-status expect-body follow-redirects answered-by mix command statement setup " +
		"key-count key-prefix zipf hot-fraction hot-share preload value-size seed " +
		"max-connections streams requests-per-connection max-in-flight no-resend unix-socket " +
		"ca-file server-name insecure cert-file key-file csv",
	"ddsctl traffic run":   "ramp-to keys show-failed",
	"ddsctl traffic start": "ramp-to keys",
}

// addShortHelp makes -h print the short help. --help and the command help still print the long one.
func addShortHelp(root *cobra.Command, con *console.Console) {
	long := root.HelpFunc()
	root.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		if !slices.Contains(args, "-h") || slices.Contains(args, "--help") {
			long(cmd, args)
			return
		}
		_, _ = fmt.Fprint(cmd.OutOrStdout(), shortHelp(cmd, helpWidth(con))) // a help function cannot fail
	})
}

// shortHelp returns the first paragraph of a command's description, its synopsis and its usual flags.
func shortHelp(cmd *cobra.Command, width int) string {
	first, _, _ := strings.Cut(cmp.Or(cmd.Long, cmd.Short), "\n\n")
	if strings.HasSuffix(first, ":") { // it introduces a table
		first = cmd.Short
	}
	usual, rare := splitFlags(cmd)
	more := "prints the whole help."
	if len(rare) > 0 {
		more = "prints the whole help, with " + plural.Count(len(rare), "more flag") + "."
	}
	return first + "\n\n" + synopsis(cmd) + section("Flags", flagLines(cmd.LocalFlags(), usual, width)) +
		fmt.Sprintf("\n\"%s --help\" %s\n", cmd.CommandPath(), more)
}

// splitFlags returns the names of a command's own visible flags, except --help.
func splitFlags(cmd *cobra.Command) (usual, rare []string) {
	var listed []string
	for c := cmd; c != nil; c = c.Parent() {
		listed = append(listed, strings.Fields(rareFlags[c.CommandPath()])...)
	}
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		switch {
		case f.Hidden || f.Name == "help":
		case slices.Contains(listed, f.Name):
			rare = append(rare, f.Name)
		default:
			usual = append(usual, f.Name)
		}
	})
	return usual, rare
}
