package traffic

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// changed reports which flags were set. *pflag.FlagSet implements it.
type changed interface{ Changed(name string) bool }

// workloadFlags are the flags that describe a workload.
type workloadFlags struct {
	cmd *cobra.Command // that has the flags

	file                                 string
	rate                                 float64
	arrival                              string
	rampTo                               float64
	rampOver                             time.Duration
	steps                                []string
	duration, timeout                    time.Duration
	connections, maxConnections          int
	streams, perConnection               int
	maxInFlight                          int
	noResend                             bool
	requests, redirects                  int
	unixSocket, certFile, keyFile        string
	expectStatus                         []int
	expectBody                           string
	closed                               bool
	seed                                 uint64
	keys, keyPrefix                      string
	keyCount                             int
	zipf, hotFraction, hotShare          float64
	preload                              bool
	valueSize                            int
	mix                                  []string
	method, body                         string
	headers, statements, commands, setup []string
	answeredBy, caFile, serverName       string
	insecure                             bool
}

// add adds all flags of a workload to cmd.
func (f *workloadFlags) add(cmd *cobra.Command) {
	f.addChanges(cmd)
	flags := cmd.Flags()
	flags.StringVarP(&f.file, "file", "f", "", "YAML or JSON file with the workload (- for standard input); other flags override it")
	f.duration = 10 * time.Second
	flags.VarP(lengthValue{&f.duration}, "for", "d", "duration; 0 means until Ctrl-C")
	flags.IntVarP(&f.requests, "requests", "n", 0, "stop after this many requests")
	flags.StringVar(&f.unixSocket, "unix-socket", "", "connect to this Unix socket instead of the URL's host")
	flags.BoolVar(&f.closed, "closed", false, "closed loop: each connection sends its next request after it received a response")
	flags.IntVarP(&f.connections, "connections", "c", 0,
		"fixed number of connections per target (default: as many as needed; 16 with --closed)")
	flags.IntVar(&f.maxConnections, "max-connections", 0, "open more connections if all are busy, up to this number per target (default 1000; 64 for databases and Kafka)")
	flags.IntVar(&f.streams, "streams", 0, "concurrent requests per connection, for HTTP/2, etcd and Redis (default 1)")
	flags.IntVar(&f.perConnection, "requests-per-connection", 0, "close a connection after this many requests (default never)")
	flags.BoolVar(&f.noResend, "no-resend", false, "count a request as failed if the server closes its idle connection, instead of sending it again")
	flags.IntVar(&f.maxInFlight, "max-in-flight", 0, "drop requests that are due while this many are in flight (default 10000)")
	flags.DurationVar(&f.timeout, "timeout", 0, "timeout of a request, and of waiting for a connection (default 2s)")
	flags.Uint64Var(&f.seed, "seed", 0, "random seed for arrivals, keys, values and the order of the mix (default 1)")
	flags.BoolVar(&f.preload, "preload", false, "write every key once before the first request")
	flags.StringArrayVar(&f.setup, "setup", nil, "SQL statement to run once before the first request (may be repeated)")
	flags.IntVar(&f.redirects, "follow-redirects", 0, "number of HTTP redirects to follow on the same server (default 0)")
	flags.StringVar(&f.answeredBy, "answered-by", "", "response header with the name of the server, to split the results by server")
	flags.StringVar(&f.caFile, "ca-file", "", "PEM file with certificate authorities to trust in addition to the system's")
	flags.StringVar(&f.certFile, "cert-file", "", "PEM file with the client's certificate")
	flags.StringVar(&f.keyFile, "key-file", "", "PEM file with the private key of the client's certificate")
	flags.StringVar(&f.serverName, "server-name", "", "expected name in the server's certificate (default: the target's host)")
	flags.BoolVar(&f.insecure, "insecure", false, "accept any certificate")
}

// addChanges adds the flags that can also change a running workload.
func (f *workloadFlags) addChanges(cmd *cobra.Command) {
	f.cmd = cmd
	flags := cmd.Flags()
	flags.VarP(rateValue{&f.rate}, "rate", "r", "requests per second, or with a unit, such as 100/1m (default 100)")
	flags.StringVar(&f.arrival, "arrival", "", "spacing of requests: constant or poisson (default constant)")
	flags.Var(rateValue{&f.rampTo}, "ramp-to", "change the rate gradually from --rate (default 0) to this one, over --ramp-over")
	flags.DurationVar(&f.rampOver, "ramp-over", 10*time.Second, "duration of the ramp")
	flags.StringArrayVar(&f.steps, "steps", nil, "sequence of rates, such as 100:10s,500:10s; "+
		"traffic run ends with the last one unless --for is given (may be repeated)")
	flags.StringVar(&f.keys, "keys", "", "distribution of keys: uniform, zipfian, sequential or hotset (default uniform)")
	flags.IntVar(&f.keyCount, "key-count", 0, "number of keys (default 10000)")
	flags.StringVar(&f.keyPrefix, "key-prefix", "", `prefix in front of a key's number (default "key:")`)
	flags.Float64Var(&f.zipf, "zipf", 0, "exponent of zipfian keys (default 0.99)")
	flags.Float64Var(&f.hotFraction, "hot-fraction", 0, "fraction of keys that are hot, from 0 to 1, for hotset (default 0.1)")
	flags.Float64Var(&f.hotShare, "hot-share", 0, "fraction of requests for hot keys, from 0 to 1 (default 0.9)")
	flags.IntVar(&f.valueSize, "value-size", 0, "size of written values, in bytes (default 100)")
	flags.StringArrayVar(&f.mix, "mix", nil, "operations with their weights, such as read=9,write=1 (may be repeated)")
	flags.StringVarP(&f.method, "method", "X", "", "HTTP method (default GET, or POST with a body)")
	flags.StringArrayVarP(&f.headers, "header", "H", nil, "HTTP header, such as 'Accept: text/html' (may be repeated)")
	flags.StringVar(&f.body, "body", "", "HTTP body; @FILE reads it from a file")
	flags.IntSliceVar(&f.expectStatus, "expect-status", nil, "HTTP statuses that count as success (default: all below 400)")
	flags.StringVar(&f.expectBody, "expect-body", "", "text that the body of a successful HTTP response contains")
	flags.StringArrayVar(&f.commands, "command", nil, "Redis command, such as 'HGET {key} field' (may be repeated)")
	flags.StringArrayVar(&f.statements, "statement", nil, "SQL statement (may be repeated)")
	command.Needs(cmd, "ramp-over", "ramp-to")
	for name, words := range map[string][]string{
		"arrival": {"constant", "poisson"}, "keys": {"uniform", "zipfian", "sequential", "hotset"},
	} {
		_ = cmd.RegisterFlagCompletionFunc(name, cobra.FixedCompletions(words, cobra.ShellCompDirectiveNoFileComp))
	}
}

// loadFlags describe the load of a new workload, so it is an error to give them without its target.
var loadFlags = []string{"rate", "arrival", "ramp-to", "steps", "for", "closed", "connections", "streams", "timeout",
	"keys", "mix", "method", "header", "body", "command", "statement", "value-size", "preload", "name"}

// detailFlags are the other flags of a new workload.
var detailFlags = []string{"requests", "unix-socket", "max-connections", "requests-per-connection", "no-resend",
	"max-in-flight", "seed", "setup", "follow-redirects", "answered-by", "ca-file", "cert-file", "key-file",
	"server-name", "insecure", "key-count", "key-prefix", "zipf", "hot-fraction", "hot-share", "expect-status",
	"expect-body"}

// spec returns the workload described by the file, the arguments and the flags.
func (f *workloadFlags) spec(stdin io.Reader, flags changed, targets []string) (workload.Spec, error) {
	var spec workload.Spec
	if f.file != "" {
		if err := readWorkload(&spec, stdin, f.file); err != nil {
			return spec, err
		}
	}
	if len(targets) > 0 {
		spec.Target = nil
		for _, target := range targets {
			spec.Target = append(spec.Target, completeURL(target))
		}
	}
	if len(spec.Target) == 0 {
		return spec, exit.AsUsage(hint.Wrap(fmt.Errorf("no target address given"), "for example: ddsctl traffic run http://127.0.0.1:8080 --rate 100"))
	}
	set := func(name string, to func()) {
		if flags.Changed(name) {
			to()
		}
	}
	set("requests", func() { spec.Requests = f.requests })
	set("unix-socket", func() { spec.UnixSocket = f.unixSocket })
	set("cert-file", func() { spec.TLS.CertFile = f.certFile })
	set("key-file", func() { spec.TLS.KeyFile = f.keyFile })
	if flags.Changed("for") || f.file == "" && !flags.Changed("requests") {
		spec.Duration = workload.Duration(f.duration)
	}
	set("connections", func() { spec.Connections = f.connections })
	set("max-connections", func() { spec.MaxConnections = f.maxConnections })
	set("streams", func() { spec.Streams = f.streams })
	set("requests-per-connection", func() { spec.RequestsPerConnection = f.perConnection })
	set("max-in-flight", func() { spec.MaxInFlight = f.maxInFlight })
	set("no-resend", func() { spec.NoResend = f.noResend })
	set("timeout", func() { spec.Timeout = workload.Duration(f.timeout) })
	set("seed", func() { spec.Seed = f.seed })
	f.about(&spec, flags)
	if err := pointlessTLS(spec.Target, flags); err != nil {
		return spec, err
	}
	set("preload", func() { spec.Keys.Preload = f.preload })
	set("setup", func() { spec.Setup = f.setup })
	set("follow-redirects", func() { spec.FollowRedirects = f.redirects })
	set("answered-by", func() { spec.AnsweredBy = f.answeredBy })
	set("ca-file", func() { spec.TLS.CAFile = f.caFile })
	set("server-name", func() { spec.TLS.ServerName = f.serverName })
	set("insecure", func() { spec.TLS.Insecure = f.insecure })
	if err := f.load(&spec, flags); err != nil {
		return spec, err
	}
	if flags.Changed("connections") && spec.MaxConnections == 0 && spec.Loop != workload.LoopClosed {
		spec.MaxConnections = spec.Connections
	}
	if strings.HasPrefix(f.body, "@") {
		body, err := fileOrText(stdin, f.body)
		if err != nil {
			return spec, err
		}
		f.body = workload.Verbatim(body)
	}
	if err := f.operations(&spec, flags); err != nil {
		return spec, err
	}
	f.checks(&spec, flags)
	if spec.Validate() != nil { // the caller reports it, with its own help
		return spec.FollowDemand(), nil
	}
	spec, err := spec.FollowDemand().Bind(workspace.Variables(), workload.Folder(filepath.Dir(f.file)))
	if err != nil {
		return spec, exit.AsUsage(err)
	}
	return spec, nil
}

// pointlessTLS returns an error if a flag for TLS is set, but no target uses TLS.
func pointlessTLS(targets workload.Targets, flags changed) error {
	for _, name := range []string{"insecure", "ca-file", "server-name", "cert-file", "key-file"} {
		if !flags.Changed(name) {
			continue
		}
		for _, address := range targets {
			if target, err := workload.ParseTarget(address); err != nil || target.AsksForTLS() {
				return nil
			}
		}
		return exit.AsUsage(hint.Wrap(fmt.Errorf("--%s has no effect: no target uses TLS", name),
			"use https://, h2:// or rediss://, or add ?sslmode=require to a postgres:// URL or ?tls=true to a mysql:// URL"))
	}
	return nil
}

// checks sets what a successful response looks like, for all operations of the mix, or all steps.
func (f *workloadFlags) checks(spec *workload.Spec, flags changed) {
	if !flags.Changed("expect-status") && !flags.Changed("expect-body") {
		return
	}
	if len(spec.Requested()) == 0 {
		spec.Mix = []workload.Operation{{Operation: workload.Request}}
	}
	ops := spec.Requested()
	for i := range ops {
		if flags.Changed("expect-status") {
			ops[i].ExpectStatus = f.expectStatus
		}
		if flags.Changed("expect-body") {
			ops[i].ExpectBody = f.expectBody
		}
	}
}

// about sets the keys and values of requests.
func (f *workloadFlags) about(spec *workload.Spec, flags changed) {
	set := func(name string, to func()) {
		if flags.Changed(name) {
			to()
		}
	}
	set("keys", func() {
		spec.Keys = workload.Keys{Distribution: workload.KeyDistribution(f.keys), Count: spec.Keys.Count, Prefix: spec.Keys.Prefix, Preload: spec.Keys.Preload}
	})
	set("key-count", func() { spec.Keys.Count = f.keyCount })
	set("key-prefix", func() { spec.Keys.Prefix = f.keyPrefix })
	set("zipf", func() { spec.Keys.S = f.zipf })
	if distribution := implied(flags); distribution != "" && !flags.Changed("keys") && spec.Keys.Distribution == "" {
		spec.Keys.Distribution = distribution
	}
	set("hot-fraction", func() { spec.Keys.HotFraction = f.hotFraction })
	set("hot-share", func() { spec.Keys.HotShare = f.hotShare })
	set("value-size", func() { spec.Values = workload.Values{Size: f.valueSize} })
}

// implied returns the key distribution that other flags imply.
func implied(flags changed) workload.KeyDistribution {
	switch {
	case flags.Changed("zipf"):
		return workload.KeysZipfian
	case flags.Changed("hot-fraction"), flags.Changed("hot-share"):
		return workload.KeysHotset
	}
	return ""
}

// completeURL turns 127.0.0.1:8080 into http://127.0.0.1:8080, like curl.
func completeURL(text string) string {
	if strings.Contains(text, "://") {
		return text
	}
	return "http://" + text
}

// readWorkload reads a workload's file. Arguments and flags can supply what it leaves out.
func readWorkload(spec *workload.Spec, stdin io.Reader, name string) error {
	data, err := readInput(stdin, name, userfile.Workload)
	if err != nil {
		return fmt.Errorf("read the workload: %w", err)
	}
	return strict.DecodePartial(name, data, spec, "a workload")
}

// exclusive returns an error if flags that exclude each other are both set.
func exclusive(flags changed, pairs ...[2]string) error {
	for _, pair := range pairs {
		if flags.Changed(pair[0]) && flags.Changed(pair[1]) {
			return exit.Usagef("--%s and --%s cannot be used together", pair[0], pair[1])
		}
	}
	return nil
}

// load sets the loop and the arrival process.
func (f *workloadFlags) load(spec *workload.Spec, flags changed) error {
	if err := exclusive(flags, [2]string{"closed", "rate"}, [2]string{"closed", "arrival"}, [2]string{"closed", "steps"}, [2]string{"closed", "ramp-to"},
		[2]string{"steps", "rate"}, [2]string{"steps", "ramp-to"}); err != nil {
		return err
	}
	if f.arrival != "" && f.arrival != "constant" && f.arrival != "poisson" {
		if !flags.Changed("steps") && !flags.Changed("ramp-to") {
			return exit.Usagef("--arrival %s: use constant or poisson; --ramp-to and --steps change the rate over time",
				f.arrival)
		}
		command.Unused(f.cmd, "with the value "+f.arrival+": use constant or poisson", "arrival")
	}
	switch {
	case f.closed:
		spec.Loop, spec.Arrival = workload.LoopClosed, workload.Arrival{}
	case flags.Changed("steps"):
		steps, err := parseSteps(strings.Join(f.steps, ","))
		if err != nil {
			return err
		}
		spec.Loop, spec.Arrival = workload.LoopOpen, workload.Arrival{Process: workload.ProcessStep, Steps: steps, Random: f.arrival == "poisson"}
		if f.file == "" && !flags.Changed("for") && spec.Duration > 0 { // the run ends with the last step
			spec.Duration = 0
			for _, step := range steps {
				spec.Duration += step.For
			}
		}
	case flags.Changed("ramp-to"):
		spec.Loop, spec.Arrival = workload.LoopOpen, workload.Arrival{Process: workload.ProcessRamp, Rate: f.rate, To: f.rampTo,
			Over: workload.Duration(f.rampOver), Random: f.arrival == "poisson"}
	case flags.Changed("rate") || flags.Changed("arrival"):
		arrival := workload.Arrival{Process: workload.Process(f.arrival), Rate: f.rate}
		if !flags.Changed("rate") {
			arrival.Rate = spec.Arrival.Rate
		} else if f.rate <= 0 {
			return exit.Usagef("--rate %v: the rate must be greater than 0", f.rate)
		}
		if f.arrival == "" && (spec.Arrival.Process == workload.ProcessPoisson) {
			arrival.Process = workload.ProcessPoisson
		}
		spec.Loop, spec.Arrival = workload.LoopOpen, arrival
	}
	return nil
}

func parseSteps(text string) ([]workload.Step, error) {
	var steps []workload.Step
	for part := range strings.SplitSeq(text, ",") {
		rate, lasting, ok := strings.Cut(strings.TrimSpace(part), ":")
		r, err := workload.ParseRate(rate)
		if !ok || err != nil {
			return nil, exit.Usagef("--steps: %q is not RATE:DURATION, such as 100:10s", part)
		}
		d, err := workload.ParseDuration(lasting)
		if err != nil {
			return nil, exit.Usagef("--steps: %q: %w", part, err)
		}
		steps = append(steps, workload.Step{Rate: r, For: d})
	}
	return steps, nil
}

// operations sets the mix of operations.
func (f *workloadFlags) operations(spec *workload.Spec, flags changed) error {
	given := slices.DeleteFunc([]string{"mix", "command", "statement", "method", "header", "body"}, func(name string) bool { return !flags.Changed(name) })
	http := slices.ContainsFunc(given, func(name string) bool { return name == "method" || name == "header" || name == "body" })
	switch {
	case len(given) == 0:
		return nil
	case !http && len(given) > 1:
		return exit.Usagef("use only one of --%s", strings.Join(given, " and --"))
	case slices.Contains([]string{"mix", "command", "statement"}, given[0]):
		command.Unused(f.cmd, "with --"+given[0], given[1:]...)
	}
	switch {
	case given[0] == "mix":
		mix, err := parseMix(strings.Join(f.mix, ","))
		spec.Mix = mix
		return err
	case given[0] == "command":
		spec.Mix = nil
		for _, command := range f.commands {
			spec.Mix = append(spec.Mix, workload.Operation{Operation: workload.Command, Command: strings.Fields(command)})
		}
	case given[0] == "statement":
		spec.Mix = nil
		for _, statement := range f.statements {
			spec.Mix = append(spec.Mix, workload.Operation{Operation: workload.Statement, Statement: statement})
		}
	default:
		op := workload.Operation{Operation: workload.Request, Method: f.method, Body: f.body}
		var err error
		if op.Headers, err = command.Headers(f.headers); err != nil {
			return err
		}
		spec.Mix = []workload.Operation{op}
	}
	return nil
}

func parseMix(text string) ([]workload.Operation, error) {
	var mix []workload.Operation
	for part := range strings.SplitSeq(text, ",") {
		name, weight, weighted := strings.Cut(strings.TrimSpace(part), "=")
		op := workload.Operation{Operation: workload.OperationKind(name)}
		if weighted {
			w, err := strconv.ParseFloat(strings.TrimSuffix(weight, "%"), 64)
			if err != nil {
				return nil, exit.Usagef("--mix: %q is not OPERATION=WEIGHT, such as read=9", part)
			}
			op.Weight = w
			if w == 0 {
				continue
			}
		}
		mix = append(mix, op)
	}
	return mix, nil
}
