package node

import (
	"fmt"
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/pager"
)

func newPagerCommand() *cobra.Command {
	var watch []string
	var rules pager.Rules
	cmd := service("pager", "Receive Alertmanager's notifications, and list how long each alert took", func([]string) (server, error) {
		o := pager.Options{Rules: rules}
		for _, text := range watch {
			name, address, _ := strings.Cut(text, "=")
			if u, err := url.Parse(address); err != nil || name == "" || u.Scheme != "http" || u.Host == "" {
				return nil, fmt.Errorf("--watch needs a name and an address, for example shop=http://shop:8080/healthz, not %q", text)
			}
			o.Watch = append(o.Watch, pager.Target{Name: name, URL: address})
		}
		return pager.New(o), nil
	})
	flags := cmd.Flags()
	flags.StringArrayVar(&watch, "watch", nil, "a service to check, as `NAME=URL`; can be repeated")
	flags.DurationVar(&rules.Quiet, "quiet", 0, "how long everything must work until an incident is over (default 10s)")
	flags.DurationVar(&rules.Harmless, "harmless", 0, "downtime below which an incident needs no alert (default 5s)")
	flags.DurationVar(&rules.Late, "late", 0, "downtime after which an alert is late (default 15s)")
	return cmd
}
