// Package server is the class server: a web page for the instructor, and an API for students and the command line. It
// also judges submitted evidence again, and serves the downloads and the first steps for new students.
//
// A student's secret gives access to that student's record only. The instructor's token gives access to everything. The
// join token creates new students. Tokens are sent in headers and bodies, and never in a URL that reaches the server:
// links carry them after the #, which browsers do not send.
package server

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"golang.org/x/net/netutil"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// Options configure a server. Zero values are the defaults.
type Options struct {
	Course board.Course
	// Offers are the lecturer's labs. Students can fetch the assigned ones. The store has their archives.
	Offers []class.Offer
	// Downloads are the programs and images that the join page offers. Package host finds them.
	Downloads Downloads
	// Address limits all requests from a client address, and Student the submissions of a student. Failure limits the
	// requests from an address that are refused for a wrong token; it does not affect clients with a valid one.
	Address, Student, Failure Rate
	// Audit receives the audit log. Errors receives the server's errors, for its operator.
	Audit  io.Writer
	Errors io.Writer
	// Certificate is the server's certificate. Without one, the server uses plain HTTP.
	Certificate *tls.Certificate
	// Judge grades evidence again, and marks include the result. If Judge is nil, evidence is not graded.
	Judge Judge
	// JoinLink is shown to the instructor, if it is known.
	JoinLink string
	// URLs are the addresses at which students can reach the server, the best one first. Their programs remember them.
	URLs []string
	// Pin identifies the server's own certificate authority in links, or is "".
	Pin string
	// Code is the short code for joining, and Box the link for joining, which the code opens. Both may be empty.
	Code string
	Box  []byte
	Now  func() time.Time
	// Local is for a listener that only this process can reach. Every request then counts as the instructor's.
	Local bool

	judgeTimeout time.Duration // if not zero, overrides the default; set only by tests
}

// The default limits. A whole class may share one address.
var (
	defaultAddress = Rate{PerSecond: 2000, Burst: 4000}
	defaultStudent = Rate{PerSecond: 5, Burst: 50}
	defaultFailure = Rate{PerSecond: 5, Burst: 100}
)

const (
	maxConnections  = 4096
	maxHeaderSize   = 16 << 10
	answerTimeout   = 30 * time.Second
	shutdownTimeout = 10 * time.Second
	maxSubmissions  = 5_000 // per student
	maxAnswers      = 5_000 // different answers per student
	maxTouched      = 1_000 // exercises, and also pieces of evidence, per student
)

// Server serves one class.
type Server struct {
	options Options
	store   *store.Store
	live    *live
	judges  *store.JudgementQueue // nil if evidence is not graded
	audit   *audit
	errors  *log.Logger
	address *buckets
	student *buckets
	failure *buckets
	secure  bool
	handler http.Handler
}

// New returns a server for the class in a store. Prepare must have created the class.
func New(s *store.Store, options Options) *Server {
	if options.Now == nil {
		options.Now = time.Now
	}
	if options.Audit == nil {
		options.Audit = io.Discard
	}
	if options.Errors == nil {
		options.Errors = io.Discard
	}
	or := func(r, otherwise Rate) Rate {
		if r == (Rate{}) {
			return otherwise
		}
		return r
	}
	var judging *store.JudgementQueue
	if options.Judge != nil {
		judging = store.NewJudgementQueue()
		options.Course.Judged = judging.Known
	}
	out := &Server{
		judges:  judging,
		options: options, store: s, live: newLive(options.Course, options.Now),
		errors:  log.New(options.Errors, "", log.LstdFlags),
		address: newBuckets(or(options.Address, defaultAddress), options.Now),
		student: newBuckets(or(options.Student, defaultStudent), options.Now),
		failure: newBuckets(or(options.Failure, defaultFailure), options.Now),
		secure:  options.Certificate != nil || strings.HasPrefix(options.url(), "https://"),
	}
	out.audit = &audit{out: options.Audit, now: options.Now, broken: func(err error) {
		if !options.Local { // a single command reports it at its end
			out.errors.Printf("write the audit log: %v", err)
		}
	}}
	out.live.note = out.noteEvidence
	// Another site must not be able to make a browser act with the instructor's ticket.
	out.handler = out.guard(sameOrigin(options.URLs).Handler(out.routes()))
	return out
}

// Run serves requests on a listener until ctx ends. Then it waits for running requests and closes the listener.
func (s *Server) Run(ctx context.Context, listener net.Listener) error {
	// Running requests may finish after ctx has ended.
	base, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	following, unfollow := context.WithCancel(ctx)
	var all sync.WaitGroup
	defer all.Wait()
	defer unfollow()
	follow := sync.OnceFunc(func() { all.Go(func() { s.follow(following) }) })
	all.Go(func() { s.followDueTimes(following) })
	if s.judges != nil {
		for range s.judgesAtOnce() {
			all.Go(func() { s.judgeEvidence(following) })
		}
	}
	if !s.options.Local {
		follow()
		if s.live.wait(ctx) != nil { // it was stopped before it has read the class
			return listener.Close()
		}
	}

	web := &http.Server{
		Handler: s.handler, ErrorLog: s.errors,
		ReadHeaderTimeout: 10 * time.Second, ReadTimeout: answerTimeout, WriteTimeout: answerTimeout,
		IdleTimeout: 2 * time.Minute, MaxHeaderBytes: maxHeaderSize,
		BaseContext: func(net.Listener) context.Context { return base },
	}
	listener = netutil.LimitListener(listener, maxConnections)
	if s.options.Certificate != nil {
		web.TLSConfig = &tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{*s.options.Certificate}}
		listener = redirecting{listener}
	}
	if s.options.Local {
		s.local(web, follow)
	} else {
		s.audit.add(Entry{Action: "start", Actor: nobody, Outcome: done})
	}
	ended := make(chan error, 1)
	all.Go(func() {
		if s.options.Certificate != nil {
			ended <- web.ServeTLS(listener, "", "")
		} else {
			ended <- web.Serve(listener)
		}
	})
	select {
	case err := <-ended:
		return fmt.Errorf("serve the class: %w", err)
	case <-ctx.Done():
	}
	s.live.end()
	stopping, stop := context.WithTimeout(base, shutdownTimeout)
	defer stop()
	err := web.Shutdown(stopping)
	if errors.Is(err, context.DeadlineExceeded) {
		err = web.Close()
	}
	if !s.options.Local {
		s.audit.add(Entry{Action: "stop", Actor: nobody, Outcome: done})
	}
	return err
}
