package command

import (
	"errors"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// FormatFlag adds the flag -o to cmd.
func FormatFlag(cmd *cobra.Command, con *console.Console) {
	cmd.Flags().VarP(&con.Format, "output", "o", "output format: table, json or yaml")
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions([]string{"table", "json", "yaml"}, cobra.ShellCompDirectiveNoFileComp))
}

// FlagAlias lets cmd accept the name that other commands use for one of its flags. A command can have one alias.
func FlagAlias(cmd *cobra.Command, alias, flag string) {
	cmd.Flags().SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		if name == alias {
			name = flag
		}
		return pflag.NormalizedName(name)
	})
}

// LabFlag adds --lab to a command with arguments of the form [LAB] WORD... With the flag, no argument names the lab.
func LabFlag(cmd *cobra.Command, ws *workspace.Workspace) {
	cmd.Flags().StringVar(&ws.Named, "lab", "", "running lab to use (default: the only one, or "+workspace.LabVariable+")")
	_ = cmd.RegisterFlagCompletionFunc("lab", withoutArguments(CompleteLab(ws)))
}

// LabArgument adds --lab to a command whose first argument is a lab. The flag stands for that argument.
func LabArgument(cmd *cobra.Command) {
	name := cmd.Flags().String("lab", "", "lab to use, instead of the argument")
	_ = cmd.RegisterFlagCompletionFunc("lab", withoutArguments(cmd.ValidArgsFunction))
	with := func(args []string) []string {
		if *name == "" {
			return args
		}
		return append([]string{*name}, args...)
	}
	check, run := cmd.Args, cmd.RunE
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		err := check(cmd, with(args))
		if err != nil && check(cmd, args) == nil {
			return exit.Usagef("name the lab either with --lab or as an argument, not both")
		}
		return err
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error { return run(cmd, with(args)) }
}

// RequireNonEmptyLab returns an error if the lab is named by an empty word, as from an unset variable. A command that
// removes something must not use the default lab instead.
func RequireNonEmptyLab(cmd *cobra.Command, args []string) error {
	flag := cmd.Flags().Lookup("lab")
	if slices.Contains(args, "") || (flag.Changed && flag.Value.String() == "") {
		return exit.AsUsage(hint.Wrap(errors.New("the name of the lab is empty, so nothing was removed"),
			"is a variable unset? Name the lab, or leave out the argument for the default one"))
	}

	return nil
}

// withoutArguments uses the completion of a command's first argument for a flag.
func withoutArguments(complete cobra.CompletionFunc) cobra.CompletionFunc {
	return func(cmd *cobra.Command, _ []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
		return complete(cmd, nil, word)
	}
}

// ProjectFlags adds the flags that Docker Compose has as well.
func ProjectFlags(cmd *cobra.Command, o *workspace.Source) {
	flags := cmd.Flags()
	flags.StringArrayVarP(&o.Files, "file", "f", nil, "Compose file to read instead of the default one (may be repeated)")
	flags.StringArrayVar(&o.Profiles, "profile", nil, "Compose profile to enable (may be repeated)")
	flags.StringArrayVar(&o.EnvFiles, "env-file", nil, "file with variables to read instead of .env (may be repeated)")
	flags.StringVar(&o.Directory, "project-directory", "", "folder that paths in the Compose files are relative to (default: the folder of the first file)")
	_ = cmd.MarkFlagDirname("project-directory")
}

// SourceFlags adds all flags for reading a lab.
func SourceFlags(cmd *cobra.Command, o *workspace.Source) {
	ProjectFlags(cmd, o)
	flags := cmd.Flags()
	TrustFlag(cmd, &o.Trust)
	flags.BoolVar(&o.FreePorts, "free-ports", false, "publish on free ports instead of the lab's own")
	flags.StringVar(&o.Variant, "variant", "", "variant of the lab to use, as listed by lab show")
	_ = cmd.RegisterFlagCompletionFunc("variant", CompleteVariants)
}

// TrustFlag adds the flag --trust to cmd.
func TrustFlag(cmd *cobra.Command, trust *bool) {
	cmd.Flags().BoolVar(trust, "trust", false,
		"allow a lab from a folder to reach outside its folder and containers, and to run its guide's commands")
}
