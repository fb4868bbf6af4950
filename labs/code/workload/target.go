package workload

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/redact"
)

// Protocol is the protocol of a target.
type Protocol string

// The protocols.
const (
	HTTP      Protocol = "http"  // HTTP/1.1
	HTTP2     Protocol = "http2" // HTTP/2, with TLS or without
	Redis     Protocol = "redis"
	Memcached Protocol = "memcached"
	MySQL     Protocol = "mysql"
	Postgres  Protocol = "postgres"
	Etcd      Protocol = "etcd"
	Kafka     Protocol = "kafka"
	TCP       Protocol = "tcp"
)

type scheme struct {
	protocol Protocol
	port     int
	tls      bool
}

func schemes() map[string]scheme {
	return map[string]scheme{
		"http":       {HTTP, 80, false},
		"https":      {HTTP, 443, true},
		"h2c":        {HTTP2, 80, false},
		"h2":         {HTTP2, 443, true},
		"redis":      {Redis, 6379, false},
		"rediss":     {Redis, 6379, true},
		"memcache":   {Memcached, 11211, false},
		"memcached":  {Memcached, 11211, false},
		"mysql":      {MySQL, 3306, false},
		"postgres":   {Postgres, 5432, false},
		"postgresql": {Postgres, 5432, false},
		"etcd":       {Etcd, 2379, false},
		"kafka":      {Kafka, 9092, false},
		"tcp":        {TCP, 0, false},
	}
}

// Schemes returns the supported URL schemes of targets, sorted.
func Schemes() []string {
	var names []string
	for name := range schemes() {
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}

// Target is the parsed URL of a target.
type Target struct {
	URL      string // original text
	Protocol Protocol
	TLS      bool
	Host     string // name or address
	Port     int
	User     string
	Password string
	Path     string // original text, with the query; may be empty
}

// Address returns the target's host and port.
func (t Target) Address() string { return net.JoinHostPort(t.Host, strconv.Itoa(t.Port)) }

// ParseTarget parses a target's URL.
func ParseTarget(text string) (Target, error) {
	if text == "" {
		return Target{}, errors.New("is empty")
	}
	head, host, tail := aroundHost(text)
	if variable.MatchString(host) || variable.MatchString(text) && head == "" {
		return Target{}, fmt.Errorf("%q has a variable in its host: write the host out, so that the file shows where requests and secrets go", text)
	}
	u, err := url.Parse(variable.ReplaceAllStringFunc(head, url.QueryEscape) + host + tail)
	if err != nil {
		if parse, ok := errors.AsType[*url.Error](err); ok {
			err = parse.Err
		}
		return Target{}, fmt.Errorf("%q is not a URL: %w", text, err)
	}
	known, ok := schemes()[u.Scheme]
	if !ok {
		return Target{}, fmt.Errorf("%q has an unknown scheme; use one of %s", text, strings.Join(Schemes(), ", "))
	}
	if u.Hostname() == "" {
		return Target{}, fmt.Errorf("%q has no host", text)
	}
	if u.Fragment != "" {
		return Target{}, fmt.Errorf("%q has a fragment (#%s), which is never sent to a server", text, u.Fragment)
	}
	target := Target{URL: text, Protocol: known.protocol, TLS: known.tls, Host: u.Hostname(), Port: known.port}
	target.Path = escapePath(tail[:strings.IndexAny(tail+"?", "?#")])
	if u.RawQuery != "" {
		target.Path += "?" + u.RawQuery
	}
	if port := u.Port(); port != "" {
		target.Port, err = strconv.Atoi(port)
		if err != nil || target.Port < 1 || target.Port > 65535 {
			return Target{}, fmt.Errorf("%q has an invalid port: %s", text, port)
		}
	}
	if target.Port == 0 {
		return Target{}, fmt.Errorf("%q needs a port", text)
	}
	if u.User != nil {
		target.User = u.User.Username()
		target.Password, _ = u.User.Password()
	}
	return target, nil
}

// inPathToEscape matches a character that a path cannot contain, or else a word in single or double braces.
var inPathToEscape = lazyre.New(`\{\{\w+\}\}|` + braced.String() + `|[^\w%/.~!$&'()*+,;=:@\[\]-]`)

// escapePath escapes the characters that a path cannot contain. Escapes that it has already and placeholders stay.
func escapePath(path string) string {
	return inPathToEscape.ReplaceAllStringFunc(path, func(found string) string {
		if strings.HasPrefix(found, "{") && strings.HasSuffix(found, "}") {
			return found
		}
		return url.PathEscape(found)
	})
}

// aroundHost splits a URL before and after its host and port.
func aroundHost(text string) (head, host, tail string) {
	scheme, rest, found := strings.Cut(text, "://")
	if !found {
		return "", "", text
	}
	end := strings.IndexAny(rest+"/", "/?#")
	start := strings.LastIndex(rest[:end], "@") + 1
	return scheme + "://" + rest[:start], rest[start:end], rest[end:]
}

// AsksForTLS reports whether requests use TLS: because of the scheme, or because a database's URL has sslmode or tls.
func (t Target) AsksForTLS() bool {
	if t.TLS {
		return true
	}
	_, query, _ := strings.Cut(t.Path, "?")
	parameters, _ := url.ParseQuery(query)
	switch t.Protocol {
	case Postgres:
		mode := parameters.Get("sslmode")
		return mode != "" && mode != "disable"
	case MySQL:
		mode := strings.ToLower(parameters.Get("tls") + parameters.Get("ssl-mode"))
		return mode != "" && mode != "false" && mode != "0" && mode != "disabled"
	default:
		return false
	}
}

// Redacted returns the target's URL without its password, a key in its user name, and the credentials in its query.
func (t Target) Redacted() string {
	head, host, tail := aroundHost(t.URL)
	if scheme, info, _ := strings.Cut(head, "://"); info != "" {
		user, password, hasColon := strings.Cut(strings.TrimSuffix(info, "@"), ":")
		if redact.IsKey(scheme, user, password) {
			user = redact.RewriteValue("key", user, masked)
		}
		if hasColon {
			user += ":" + redact.RewriteValue("password", password, masked)
		}
		head = scheme + "://" + user + "@"
	}
	return head + host + redact.Rewrite(tail, masked)
}

// Targets contains the URLs of one or several targets. In YAML and JSON, one target is a string, and several are a
// list.
type Targets []string

// UnmarshalJSON reads a string or a list of strings.
func (t *Targets) UnmarshalJSON(data []byte) error {
	return t.read(func(to any) error { return json.Unmarshal(data, to) })
}

// UnmarshalYAML reads a string or a list of strings.
func (t *Targets) UnmarshalYAML(decode func(any) error) error { return t.read(decode) }

func (t *Targets) read(decode func(any) error) error {
	var one string
	if decode(&one) == nil {
		*t = Targets{one}
		return nil
	}
	var several []string
	if decode(&several) != nil {
		return errors.New("target must be a URL or a list of URLs")
	}
	*t = several
	return nil
}

// MarshalJSON writes one target as a string and several as a list.
func (t Targets) MarshalJSON() ([]byte, error) { return json.Marshal(t.plain()) }

// MarshalYAML writes one target as a string and several as a list.
func (t Targets) MarshalYAML() (any, error) { return t.plain(), nil }

func (t Targets) plain() any {
	if len(t) == 1 {
		return t[0]
	}
	return []string(t)
}

// Schema describes Targets to editors.
func (Targets) Schema() string {
	address := `{"type": "string", "pattern": "^(` + strings.Join(Schemes(), "|") + `)://.+$"}`
	return `{
		"description": "the address for the requests, as a URL, or a list of URLs that are used in turn",
		"oneOf": [` + address + `, {"type": "array", "items": ` + address + `, "minItems": 1}]
	}`
}
