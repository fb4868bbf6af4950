package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/search/leaf"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

func newSearchCommand(con *console.Console) *cobra.Command {
	return command.Group("search", "Run the leaves of a document search",
		`Runs the leaves of a document search. Each leaf holds a part of an inverted
index. The root that queries them is a Python program in the lab's folder.`,
		newSearchLeafCommand(con))
}

func newSearchLeafCommand(con *console.Console) *cobra.Command {
	var o leaf.Options
	config := ""
	cmd := service("leaf", "Run a leaf with the part of the index that the root assigns to it", func([]string) (server, error) {
		o.Name, o.Log = hostName(o.Name, "leaf"), logger(con)
		if config != "" {
			var err error
			if o.Config, err = leaf.ReadConfig(config); err != nil {
				return nil, err
			}
		}
		return leaf.New(o)
	})
	flags := cmd.Flags()
	nameFlag(cmd, &o.Name)
	flags.StringVar(&o.Corpus, "corpus", "/corpus/kjv.txt", "file with all documents, one per line: title, space, text")
	flags.StringVar(&config, "config", "", "YAML file with its response times")
	flags.Uint64Var(&o.Seed, "seed", 1, "random seed that, together with the name, determines which responses are slow")
	return cmd
}
