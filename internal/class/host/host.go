// Package host runs a class server on this machine, with its data folder, certificate, links and logs. While none runs,
// it opens the class for single commands.
//
//	DATA/links.json    the links with their tokens, for users who may read the folder
//	DATA/audit.jsonl   the audit log
//	DATA/tls           the certificate authority
//	DATA/etcd          the class, if etcd is embedded
package host

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/url"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/class/server"
	"github.com/ddsctl/ddsctl/internal/class/store"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// Config configures a class server.
type Config struct {
	Name   string // name of a new class, or a new name with NewTokens
	Data   string // path of the data folder
	Listen string // "" means :8443, or 127.0.0.1:8443 with Plain
	// Labs is a folder with the lecturer's own labs. If it is "", the class keeps those that it has.
	Labs string
	// Downloads is a folder with the programs and images that the join page offers, or "".
	Downloads string
	// Further contains exercises that are in no lab.yaml, by the name under which they count as a lab.
	Further map[string][]format.Exercise
	// Optional lists the exercises, as LAB/EXERCISE, that give only extra points.
	Optional []string
	// FurtherIn returns Further and Optional for the files of a lecturer's lab: its incidents. It may be nil.
	FurtherIn func(lab string, files fs.FS) (further map[string][]format.Exercise, optional []string, err error)
	// URL is the address that students use. Default: https:// and an address of this machine.
	URL string
	// CertFile and KeyFile are the host's own certificate. Without them, the server creates one (package secret).
	CertFile, KeyFile string
	// Plain serves HTTP without TLS, for use on loopback or behind a TLS proxy.
	Plain bool
	// Cluster is an etcd cluster. Without Endpoints, etcd is embedded.
	Cluster store.Cluster
	// NewTokens creates new tokens and invalidates the old ones.
	NewTokens bool
	// Student and Address are rate limits. Zero values use the server's defaults.
	Student, Address server.Rate
	Errors           io.Writer
	// Failed gets the error with which a class from Open was closed. If it is nil, Errors gets a warning.
	Failed func(error)
}

// Serve serves the class until ctx ends. It calls started once, when the server can be reached.
func Serve(ctx context.Context, c Config, started func(Links)) (err error) {
	if err := c.check(); err != nil {
		return err
	}
	if err := os.MkdirAll(c.Data, 0o700); err != nil {
		return fmt.Errorf("create the data folder: %w", err)
	}
	handouts, err := c.handouts(ctx)
	if err != nil {
		return err
	}
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", c.listenAddress())
	if err != nil {
		return hint.Wrap(fmt.Errorf("listen on %s: %w", c.listenAddress(), err), "choose another address with --listen")
	}
	defer func() { _ = listener.Close() }() // unless the server has done it
	options := server.Options{Student: c.Student, Address: c.Address, Errors: c.Errors}
	if options.Downloads, err = c.downloads(ctx); err != nil {
		return err
	}
	if err := c.identity(listener, &options); err != nil {
		return err
	}
	kept, err := c.open(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, kept.Close()) }()
	links, err := c.links(ctx, kept, &options)
	if err != nil {
		return err
	}
	return c.run(ctx, kept, handouts, options, listener, func() {
		c.sayWhatStudentsSee(options)
		started(links)
	})
}

// run serves the class in a store until ctx ends. It calls started when requests can be sent.
func (c Config) run(ctx context.Context, kept *store.Store, handouts []handout.Lab, options server.Options,
	listener net.Listener, started func(),
) (err error) {
	course, find, err := c.course()
	if err != nil {
		return err
	}
	if options.Local && c.Labs == "" {
		c.Errors = nil // a command that changes no labs does not list them
	}
	history, err := c.offer(ctx, kept, handouts)
	if err != nil {
		return err
	}
	all, err := c.addOwn(ctx, &course, find, kept, history)
	if err != nil {
		return err
	}
	options.Course = course
	options.Offers = offered(history)
	if !options.Local { // it loads their Compose files, and only students need the result
		c.findTrust(ctx, kept, options.Offers)
		c.sayWithheld(ctx, kept, options.Offers)
	}
	options.Judge = func(lab, exercise string, compressed []byte, digest string) class.Judgement {
		version, find := all.of(course, lab, compressed, digest)
		j := server.JudgeEvidence(find, lab, exercise, compressed, digest)
		j.LabVersion = version
		return j
	}
	log, err := openAudit(filepath.Join(c.Data, "audit.jsonl"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	options.Audit = log
	started() // early connections wait in the listener until Run accepts them
	return server.New(kept, options).Run(ctx, listener)
}

func (c Config) check() error {
	switch {
	case (c.CertFile == "") != (c.KeyFile == ""):
		return errors.New("a certificate and its key must be given together")
	case c.Plain && c.CertFile != "":
		return errors.New("a certificate cannot be used without TLS")
	}
	if c.URL == "" {
		return nil
	}
	u, err := url.Parse(c.URL)
	if err != nil || (u.Scheme != "https" && u.Scheme != "http") || u.Host == "" || (u.Path != "" && u.Path != "/") || u.RawQuery != "" || u.Fragment != "" {
		return fmt.Errorf("%q is not a valid server address; write it like https://class.example.org:8443", c.URL)
	}
	return nil
}
