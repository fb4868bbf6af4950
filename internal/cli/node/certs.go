package node

import (
	"crypto/x509"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/certs"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

func newCertsCommand(con *console.Console) *cobra.Command {
	dir := "/data"
	var o certs.Options
	var keep, ticketKey bool
	issue := &cobra.Command{
		Use:   "issue --host NAME",
		Short: "Create a server certificate, and the authority if there is none",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			leaf, err := certs.Issue(dir, o)
			if err != nil {
				return err
			}
			tellCertificate(con, leaf)
			if ticketKey {
				if err := certs.EnsureTicketKey(dir); err != nil {
					return err
				}
			}
			if keep {
				<-cmd.Context().Done()
			}
			return nil
		},
	}
	issue.Flags().StringArrayVar(&o.Hosts, "host", nil, "host name or IP address for the certificate (may be repeated)")
	issue.Flags().DurationVar(&o.Valid, "valid", 365*24*time.Hour,
		"period of validity; a negative value creates a certificate that expired that long ago")
	issue.Flags().BoolVar(&ticketKey, "ticket-key", false, "also create a secret for TLS session tickets, if there is none")
	issue.Flags().BoolVar(&keep, "keep", false, "keep running until the container is stopped")
	show := &cobra.Command{
		Use:   "show",
		Short: "Print the certificate in the folder",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error {
			leaf, trust, err := certs.Read(dir, time.Now())
			if err != nil {
				return err
			}
			tellCertificate(con, leaf)
			return trust
		},
	}
	ticket := &cobra.Command{
		Use:   "ticket-key",
		Short: "Replace the secret for TLS session tickets",
		Args:  command.Positional(cobra.NoArgs),
		RunE:  func(*cobra.Command, []string) error { return certs.IssueTicketKey(dir) },
	}
	cmd := command.Group("certs", "Manage a lab's own certificate authority", "Manages a lab's own certificate authority in a folder.", issue, show, ticket)
	cmd.PersistentFlags().StringVar(&dir, "dir", dir, "folder of the certificate authority")
	return cmd
}

func tellCertificate(con *console.Console, c *x509.Certificate) {
	hosts := c.DNSNames
	for _, ip := range c.IPAddresses {
		hosts = append(hosts, ip.String())
	}
	fmt.Fprintf(con.Stdout, "serial  %x\nhosts   %s\nexpires %s\n", c.SerialNumber, strings.Join(hosts, " "), c.NotAfter.UTC().Format(time.RFC3339))
}
