// Package workload defines the description of traffic: the target, the requests and their rate, the keys, and the
// duration. lab.yaml, the command line and scenarios use it. scenarios/traffic generates the traffic.
//
//	target: redis://twemproxy:22121
//	arrival: {process: poisson, rate: 500}
//	keys: {distribution: zipfian, s: 1.1, count: 10000}
//	mix: [{operation: read, weight: 9}, {operation: write, weight: 1}]
//
// A Spec may leave out values: WithDefaults adds defaults that suit the target's protocol.
package workload

// Spec is one workload: a stream of requests to one target, or to several in turn.
type Spec struct {
	// Name is the name of the workload, which must be unique in the lab. Default: the first target's protocol.
	Name string `json:"name,omitempty" yaml:"name,omitempty"`
	// Target is the address for the requests, as a URL, or a list of URLs that are used in turn. Schemes: redis,
	// rediss, memcache, http, https, h2c, h2, mysql, postgres, etcd, kafka, tcp.
	Target Targets `json:"target,omitempty" yaml:"target,omitempty" jsonschema:"required" names:"address,strict"`
	// Manual prevents the workload from starting with the lab. `ddsctl traffic start` or a scenario starts it.
	Manual bool `json:"manual,omitempty" yaml:"manual,omitempty"`
	// Loop is open (the arrival process determines when requests are sent, whether or not responses arrive) or closed
	// (each connection sends its next request after the response to the last one, which measures the maximum
	// throughput). Default: open.
	Loop Loop `json:"loop,omitempty" yaml:"loop,omitempty" jsonschema:"enum=open,enum=closed"`
	// Arrival is the arrival process of an open loop.
	Arrival Arrival `json:"arrival,omitzero" yaml:"arrival,omitempty"`
	// Connections is the number of connections to each target. An open loop opens more if it needs them. Default: 16,
	// or 1 with max_connections.
	Connections int `json:"connections,omitempty" yaml:"connections,omitempty" jsonschema:"minimum=1,maximum=10000"`
	// MaxConnections limits the connections of an open loop to each target. With the same number as in connections,
	// they are a fixed pool. Default: 1000, or 64 for SQL and Kafka.
	MaxConnections int `json:"max_connections,omitempty" yaml:"max_connections,omitempty" jsonschema:"minimum=1,maximum=10000"`
	// Streams is the number of concurrent requests per connection, if the protocol supports that (HTTP/2, etcd,
	// and Redis, which calls it pipelining). Default: 1.
	Streams int `json:"streams,omitempty" yaml:"streams,omitempty" jsonschema:"minimum=1,maximum=1000"`
	// RequestsPerConnection is the number of requests after which a connection is closed. 0 means no limit.
	RequestsPerConnection int `json:"requests_per_connection,omitempty" yaml:"requests_per_connection,omitempty" jsonschema:"minimum=0"`
	// NoResend counts a request as failed if the server closes its idle connection at the moment when the request is
	// sent. By default, an idempotent request is then sent again over another connection, and counted as resent.
	NoResend bool `json:"no_resend,omitempty" yaml:"no_resend,omitempty"`
	// MaxInFlight is the maximum number of requests that are waiting or in progress. Further requests are dropped and
	// counted. Default: 10000.
	MaxInFlight int `json:"max_in_flight,omitempty" yaml:"max_in_flight,omitempty" jsonschema:"minimum=1,maximum=1000000"`
	// Timeout is the maximum duration of a request, and also the maximum time that it waits for a free connection.
	// Default: 2s.
	Timeout Duration `json:"timeout,omitempty" yaml:"timeout,omitempty"`
	// Keys are the keys that requests use.
	Keys Keys `json:"keys,omitzero" yaml:"keys,omitempty"`
	// Values are the values that requests write.
	Values Values `json:"values,omitzero" yaml:"values,omitempty"`
	// Mix is a list of operations with weights. The default depends on the protocol. For a key-value store, it is nine
	// reads for each write.
	Mix []Operation `json:"mix,omitempty" yaml:"mix,omitempty"`
	// Steps are HTTP requests that follow each other, in place of a mix. A step can use values that earlier steps have
	// captured, and gets the cookies that they were given.
	// Each step counts as one request of the rate. After the last step or a failed one, the sequence restarts.
	Steps []Operation `json:"steps,omitempty" yaml:"steps,omitempty"`
	// CSV is a CSV file in the folder of the workload's file. Its first line names the columns, which become placeholders.
	// Each request, or each sequence of steps, takes the next row.
	CSV string `json:"csv,omitempty" yaml:"csv,omitempty"`
	// SendAllRows declares that each row of the CSV file is data. Otherwise, a row that does not fit its columns, such
	// as one of units or totals, is an error.
	SendAllRows bool `json:"send_all_rows,omitempty" yaml:"send_all_rows,omitempty"`
	// Inputs are the values of the workload's variables and the text of its CSV file. Bind sets them.
	Inputs Inputs `json:"-" yaml:"-"`
	// Setup are SQL statements that run once before the first request.
	Setup []string `json:"setup,omitempty" yaml:"setup,omitempty"`
	// FollowRedirects is how many redirects of an HTTP request are followed, on the same server. Their time belongs to the
	// latency of the request. Default: 0.
	FollowRedirects int `json:"follow_redirects,omitempty" yaml:"follow_redirects,omitempty" jsonschema:"minimum=0,maximum=20"`
	// AnsweredBy is the name of the response header that identifies the server. The results are split by its value.
	AnsweredBy string `json:"answered_by,omitempty" yaml:"answered_by,omitempty"`
	// UnixSocket is the path of a Unix socket on the client's machine that is used instead of the target's host and port.
	UnixSocket string `json:"unix_socket,omitempty" yaml:"unix_socket,omitempty"`
	// TLS is how a server's certificate is verified, for https, h2, rediss, and databases whose URL asks for TLS.
	TLS TLS `json:"tls,omitzero" yaml:"tls,omitempty"`
	// Duration is the length of the workload. 0 means that it runs until it is stopped.
	Duration Duration `json:"duration,omitempty" yaml:"duration,omitempty"`
	// Requests is the number of requests after which the workload ends. 0 means no limit.
	Requests int `json:"requests,omitempty" yaml:"requests,omitempty" jsonschema:"minimum=0"`
	// Seed determines the arrivals, keys, values and the order of operations. Default: 1.
	Seed uint64 `json:"seed,omitempty" yaml:"seed,omitempty"`
}

// Loop is what a request waits for before it is sent.
type Loop string

// The loops.
const (
	LoopOpen   Loop = "open"
	LoopClosed Loop = "closed"
)

// Process is an arrival process.
type Process string

// The arrival processes.
const (
	ProcessConstant Process = "constant" // evenly spaced, at Rate
	ProcessPoisson  Process = "poisson"  // independent arrivals, at Rate on average
	ProcessRamp     Process = "ramp"     // the rate changes from Rate to To during Over, and then stays constant
	ProcessStep     Process = "step"     // the rates in Steps, one after another
	ProcessTrace    Process = "trace"    // recorded traffic: the times in At, or the rates in Rates
)

// Arrival is the arrival process of an open loop, which determines when requests are due.
type Arrival struct {
	// Process is constant, poisson, ramp, step or trace. Default: constant.
	Process Process `json:"process,omitempty" yaml:"process,omitempty" jsonschema:"enum=constant,enum=poisson,enum=ramp,enum=step,enum=trace"`
	// Rate is the rate in requests per second. For ramp, it is the rate at the start. Default: 100.
	Rate float64 `json:"rate,omitempty" yaml:"rate,omitempty" jsonschema:"minimum=0"`
	// To is the rate at the end of a ramp, in requests per second.
	To float64 `json:"to,omitempty" yaml:"to,omitempty" jsonschema:"minimum=0"`
	// Over is the length of a ramp.
	Over Duration `json:"over,omitempty" yaml:"over,omitempty"`
	// Steps are the rates of a step process, in order. Without repeat, the last one stays active.
	Steps []Step `json:"steps,omitempty" yaml:"steps,omitempty"`
	// At are the arrivals of a trace, as times since its start in ascending order.
	At []Duration `json:"at,omitempty" yaml:"at,omitempty"`
	// Rates are the rates of a trace in requests per second, one for each interval.
	Rates []float64 `json:"rates,omitempty" yaml:"rates,omitempty"`
	// Interval is the length of each interval of rates. Default: 1s.
	Interval Duration `json:"interval,omitempty" yaml:"interval,omitempty"`
	// Repeat restarts a ramp, a step process or a trace at its end.
	Repeat bool `json:"repeat,omitempty" yaml:"repeat,omitempty"`
	// Random makes the arrivals of a ramp, a step process or a trace of rates independent (a Poisson process with a
	// changing rate) instead of evenly spaced.
	Random bool `json:"random,omitempty" yaml:"random,omitempty"`
}

// Step is one rate of a step process.
type Step struct {
	// Rate is the rate in requests per second. 0 means a pause.
	Rate float64 `json:"rate" yaml:"rate" jsonschema:"minimum=0"`
	// For is the length of the step.
	For Duration `json:"for" yaml:"for"`
}

// KeyDistribution is the distribution of requests over keys.
type KeyDistribution string

// The key distributions.
const (
	KeysUniform    KeyDistribution = "uniform"    // all keys are equally likely
	KeysZipfian    KeyDistribution = "zipfian"    // the probability of key number n (starting at 1) is proportional to n^-s
	KeysSequential KeyDistribution = "sequential" // one after another, then again from the first
	KeysHotset     KeyDistribution = "hotset"     // a fixed share of the requests uses a fraction of the keys
)

// Keys are the keys that requests use. A key consists of the prefix and a number from 0 to count-1.
type Keys struct {
	// Distribution is uniform, zipfian, sequential or hotset. Default: uniform.
	Distribution KeyDistribution `json:"distribution,omitempty" yaml:"distribution,omitempty" jsonschema:"enum=uniform,enum=zipfian,enum=sequential,enum=hotset"`
	// Count is the number of keys. Default: 10000.
	Count int `json:"count,omitempty" yaml:"count,omitempty" jsonschema:"minimum=1"`
	// Prefix is the text before the key's number. Default: "key:".
	Prefix string `json:"prefix,omitempty" yaml:"prefix,omitempty"`
	// S is the exponent of the zipfian distribution, above 0. With a larger exponent, the first keys get more of the
	// requests. Default: 0.99.
	S float64 `json:"s,omitempty" yaml:"s,omitempty"`
	// HotFraction is the fraction of the keys that is hot, 0 to 1. Default: 0.1.
	HotFraction float64 `json:"hot_fraction,omitempty" yaml:"hot_fraction,omitempty" jsonschema:"minimum=0,maximum=1"`
	// HotShare is the fraction of the requests that use hot keys, 0 to 1. Default: 0.9.
	HotShare float64 `json:"hot_share,omitempty" yaml:"hot_share,omitempty" jsonschema:"minimum=0,maximum=1"`
	// Preload writes every key once before the first request. It is for key-value stores.
	Preload bool `json:"preload,omitempty" yaml:"preload,omitempty"`
}

// SizeDistribution is the distribution of value sizes.
type SizeDistribution string

// The size distributions.
const (
	SizeConstant    SizeDistribution = "constant"    // always Size
	SizeUniform     SizeDistribution = "uniform"     // from Size to MaxSize, all equally likely
	SizeExponential SizeDistribution = "exponential" // Size on average, and at most MaxSize
)

// Values are the values that requests write. Their bytes are printable and do not compress well.
type Values struct {
	// Size is the size in bytes. Default: 100.
	Size int `json:"size,omitempty" yaml:"size,omitempty" jsonschema:"minimum=0"`
	// Distribution is constant, uniform or exponential. Default: constant.
	Distribution SizeDistribution `json:"distribution,omitempty" yaml:"distribution,omitempty" jsonschema:"enum=constant,enum=uniform,enum=exponential"`
	// MaxSize is the maximum size in bytes. Default: size, or ten times size for exponential.
	MaxSize int `json:"max_size,omitempty" yaml:"max_size,omitempty" jsonschema:"minimum=0"`
}

// TLS is how a server's certificate is verified.
type TLS struct {
	// CA are the certificates of additional trusted authorities, in PEM.
	CA string `json:"ca,omitempty" yaml:"ca,omitempty"`
	// CAFile is a file with such certificates. The path is that on the client's machine.
	CAFile string `json:"ca_file,omitempty" yaml:"ca_file,omitempty"`
	// CertFile is a PEM file with the client's own certificate, for servers that ask for one.
	CertFile string `json:"cert_file,omitempty" yaml:"cert_file,omitempty"`
	// KeyFile is a PEM file with the private key of the client's certificate.
	KeyFile string `json:"key_file,omitempty" yaml:"key_file,omitempty"`
	// ServerName is the name that the certificate must contain. Default: the target's host.
	ServerName string `json:"server_name,omitempty" yaml:"server_name,omitempty"`
	// NoResumption disables session resumption, so that every connection performs a full TLS handshake.
	NoResumption bool `json:"no_resumption,omitempty" yaml:"no_resumption,omitempty"`
	// Insecure accepts any certificate.
	Insecure bool `json:"insecure,omitempty" yaml:"insecure,omitempty"`
}

// Change is a change to a running workload. Fields that are nil stay unchanged.
type Change struct {
	// Rate is the new rate in requests per second. The processes constant and poisson continue with it. Other processes
	// become constant.
	Rate *float64 `json:"rate,omitempty" yaml:"rate,omitempty"`
	// Arrival replaces the whole arrival process, which starts from the beginning.
	Arrival *Arrival `json:"arrival,omitempty" yaml:"arrival,omitempty"`
	// Pause pauses the workload if it is true, and resumes it if it is false.
	Pause *bool `json:"pause,omitempty" yaml:"pause,omitempty"`
	// Mix replaces the mix or the steps.
	Mix []Operation `json:"mix,omitempty" yaml:"mix,omitempty"`
	// Variables are the values of the environment variables in Mix. They are not encoded with the Change.
	Variables map[string]string `json:"-" yaml:"-"`
	// Keys replaces the keys.
	Keys *Keys `json:"keys,omitempty" yaml:"keys,omitempty"`
	// Values replaces the values.
	Values *Values `json:"values,omitempty" yaml:"values,omitempty"`
}

// Empty reports whether the Change does not change anything.
func (c Change) Empty() bool {
	return c.Rate == nil && c.Arrival == nil && c.Pause == nil && c.Mix == nil && c.Keys == nil && c.Values == nil
}
