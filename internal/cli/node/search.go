package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/search/leaf"
	"github.com/ddsctl/ddsctl/images/node/search/root"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

func newSearchCommand(con *console.Console) *cobra.Command {
	return command.Group("search", "Run document search as a tree: leaves with parts of an index, and a root that queries them",
		`Runs document search as a tree. Each leaf holds a part of an inverted index. The
root queries the leaves and combines their results.`,
		newSearchLeafCommand(con), newSearchRootCommand(con))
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

func newSearchRootCommand(con *console.Console) *cobra.Command {
	config := "/etc/search/root.yaml"
	cmd := service("root", "Run the root, which divides the documents among the leaves and combines their results", func([]string) (server, error) {
		c, err := root.ReadConfig(config)
		if err != nil {
			return nil, err
		}
		return root.New(root.Options{Config: c, Log: logger(con)})
	})
	flags := cmd.Flags()
	flags.StringVar(&config, "config", config, "YAML file with the addresses of the leaves and how to query them")
	return cmd
}
