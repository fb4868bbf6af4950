// Package class contains the commands of `ddsctl class`, for instructors and students.
package class

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"time"

	"github.com/adrg/xdg"
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/class/server"
	"github.com/ddsctl/ddsctl/internal/class/store"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/network"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// NewCommand returns `ddsctl class`.
func NewCommand(con *console.Console) *cobra.Command {
	return command.Group("class", "Run a class, or take part in one",
		`Students work on the exercises on their own machines. Their work reaches the
instructor as files, through Moodle or Canvas, or through a class server. Both
ways lead to the same grades, and can be mixed. Submitting something twice does
no harm: it counts once.`,
		newServeCommand(con),
		newJoinCommand(con),
		newAutoCommand(con),
		newSubmitCommand(con),
		newStatusCommand(con),
		newLinkCommand(con),
		newRosterCommand(con),
		newAssignCommand(con), newAssignmentsCommand(con), newAcceptCommand(con),
		newRegradeCommand(con), newMarkCommand(con),
		newImportCommand(con), newExportCommand(con), newSourceCommand(con),
		newBackupCommand(con),
		newRestoreCommand(con),
	)
}

// classData returns the default data folder of a class server.
func classData() string { return filepath.Join(xdg.DataHome, "ddsctl", "class") }

// serveGC is the heap growth, in percent, that triggers a garbage collection. A thousand connections mean many stacks
// but a small heap: frequent collections would cost more than the memory is worth.
const serveGC = 400

type classServeOptions struct {
	host.Config
	etcdCA, etcdCert, etcdKey string
	studentRate, addressRate  float64
	dryRun                    bool
}

func newServeCommand(con *console.Console) *cobra.Command {
	o := classServeOptions{Data: classData()}
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Serve a class, with a page that shows its progress",
		Long: `Serves a class until Ctrl-C. The first start creates the class, its tokens and a
certificate authority. The link for students contains the authority's
fingerprint, so "ddsctl class join" needs no certificate. Browsers warn about it,
unless you pass --cert and --key. Students can download ddsctl from the join
page; --downloads adds binaries for other platforms.

The server acknowledges a submission only after it is stored on disk. The data
lives in an etcd server inside this process (--data), or in your own etcd
cluster (--etcd-endpoints, with the password in DDSCTL_ETCD_PASSWORD).

The links contain the class's tokens. They are printed on the terminal, and
stored in links.json in the data folder. "ddsctl class link" prints them again.`,
		Example: `  ddsctl class serve --name 'Distributed systems, autumn'
  ddsctl class serve --labs ./labs    also offer your own labs
  ddsctl class serve --downloads dist/cross   also offer ddsctl and the images
  ddsctl class serve --url https://class.example.org:8443 --cert cert.pem --key key.pem
  ddsctl class serve --etcd-endpoints 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
  ddsctl class serve --new-tokens     revoke the old links; students stay in the class`,
		Args: command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error { return classServe(cmd.Context(), con, o) },
	}
	flags := cmd.Flags()
	flags.StringVar(&o.Name, "name", o.Name, "name of the class, used when it is created or gets new tokens (default \"Class\")")
	flags.StringVar(&o.Data, "data", o.Data, "data folder")
	flags.StringVar(&o.Labs, "labs", "",
		"folder with your own labs; students get the assigned ones (default: those of the last start)")
	flags.BoolVar(&o.dryRun, "dry-run", false, "only show whose grades --labs would change, and start no server")
	flags.StringVar(&o.Downloads, "downloads", "",
		"folder with the binaries from \"make cross\" and the file from \"image export\", for the join page")
	flags.StringVar(&o.Listen, "listen", "", `address to listen on (default ":8443", or "127.0.0.1:8443" with --plain)`)
	flags.StringVar(&o.URL, "url", "", "URL at which students reach this server (default: an address of this machine)")
	flags.StringVar(&o.CertFile, "cert", "", "your own certificate with its chain (PEM file)")
	flags.StringVar(&o.KeyFile, "key", "", "private key of --cert (PEM file)")
	flags.BoolVar(&o.Plain, "plain", false, "serve without TLS, on loopback, for a proxy that terminates TLS")
	flags.BoolVar(&o.NewTokens, "new-tokens", false, "create new tokens and revoke the old links; students stay in the class")
	flags.Float64Var(&o.studentRate, "rate-student", 5, "rate limit per student, in submissions per second")
	flags.Float64Var(&o.addressRate, "rate-address", 2000, "rate limit per IP address, in requests per second (a whole class may share one address)")
	flags.StringSliceVar(&o.Cluster.Endpoints, "etcd-endpoints", nil, "endpoints of an etcd cluster to use instead of the built-in etcd")
	flags.StringVar(&o.Cluster.Prefix, "etcd-prefix", store.DefaultPrefix, "key prefix of the class in the etcd cluster")
	flags.StringVar(&o.Cluster.User, "etcd-user", "", "user name for the etcd cluster")
	flags.StringVar(&o.etcdCA, "etcd-cacert", "", "certificate authority of the etcd cluster (PEM file)")
	flags.StringVar(&o.etcdCert, "etcd-cert", "", "client certificate for the etcd cluster (PEM file)")
	flags.StringVar(&o.etcdKey, "etcd-key", "", "private key of --etcd-cert (PEM file)")
	for _, flag := range []string{"etcd-prefix", "etcd-user", "etcd-cacert", "etcd-cert", "etcd-key"} {
		command.Needs(cmd, flag, "etcd-endpoints")
	}
	return cmd
}

func classServe(ctx context.Context, con *console.Console, o classServeOptions) error {
	if o.studentRate <= 0 || o.addressRate <= 0 {
		return exit.Usagef("rate limits must be greater than 0")
	}
	if o.dryRun {
		return grading{data: o.Data, labs: o.Labs, dryRun: true}.run(ctx, con, onlyLabs)
	}
	o.Student = server.Rate{PerSecond: o.studentRate, Burst: int(10*o.studentRate) + 1}
	o.Address = server.Rate{PerSecond: o.addressRate, Burst: int(2*o.addressRate) + 1}
	o.Cluster.Password = os.Getenv("DDSCTL_ETCD_PASSWORD")
	o.Errors = con.Stderr
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(serveGC)
	}
	var err error
	if o.Cluster.TLS, err = clusterTLS(o); err != nil {
		return err
	}
	if err := addIncidents(&o.Config); err != nil {
		return err
	}
	began := time.Now()
	if err := changeLabsBeforeServing(ctx, con, o.Config); err != nil {
		return err
	}
	return host.Serve(ctx, o.Config, func(links host.Links) {
		if o.Labs != "" {
			rememberLabs(con, o.Data, o.Labs)
		}
		con.Say("serving the class at %s (started in %.1f s)", links.Server, time.Since(began).Seconds())
		if warning := network.LANWarning(); warning != "" && o.URL == "" {
			con.Warn(warning)
		}
		_, terminal := console.Terminal(con.Stderr)
		switch {
		case links.Instructor == "":
			con.Say("the links of this class were created on another machine and are not stored here; --new-tokens creates new ones")
		case terminal:
			con.Say("\n%s\nall links are stored in %s", linksText(links), host.LinksFile(o.Data))
		default:
			con.Say("your page and the link for students are in %s", host.LinksFile(o.Data))
		}
	})
}

// clusterTLS returns the TLS configuration for the etcd cluster, or nil if it does not use TLS.
func clusterTLS(o classServeOptions) (*tls.Config, error) {
	if o.etcdCA == "" && o.etcdCert == "" && o.etcdKey == "" {
		return nil, nil // a cluster can be reached without TLS
	}
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if o.etcdCA != "" {
		text, err := userfile.Read(o.etcdCA, userfile.Text)
		if err != nil {
			return nil, fmt.Errorf("read the certificate authority of the etcd cluster: %w", err)
		}
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(text) {
			return nil, fmt.Errorf("read the certificate authority of the etcd cluster: %s contains no certificate", o.etcdCA)
		}
	}
	if o.etcdCert != "" || o.etcdKey != "" {
		pair, err := tls.LoadX509KeyPair(o.etcdCert, o.etcdKey)
		if err != nil {
			return nil, fmt.Errorf("read the client certificate for the etcd cluster: %w", err)
		}
		config.Certificates = []tls.Certificate{pair}
	}
	return config, nil
}
