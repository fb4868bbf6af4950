package network

import (
	"cmp"
	"slices"
	"strings"
)

// This file reads and extends the environment variables that send requests through a proxy.

// proxies are the variables that name a proxy. Each also exists in upper case.
var proxies = []string{"http_proxy", "https_proxy", "ftp_proxy", "all_proxy"}

// ExemptFromProxy returns a value of no_proxy that also has the given hosts.
func ExemptFromProxy(list string, hosts ...string) string {
	var all []string
	for _, host := range append(strings.Fields(strings.ReplaceAll(list, ",", " ")), hosts...) {
		if host == "*" { // curl understands it only if it stands alone
			return host
		}
		if !slices.Contains(all, host) {
			all = append(all, host)
		}
	}
	return strings.Join(all, ",")
}

// WithoutProxy returns the variables, as NAME=VALUE, with which programs reach this machine without a proxy. It returns
// none if no proxy is set.
func WithoutProxy(getenv func(string) string) []string {
	if !isSet(getenv) {
		return nil
	}
	list := ExemptFromProxy(getenv("no_proxy")+","+getenv("NO_PROXY"), "127.0.0.1", "localhost", "::1")
	return []string{"no_proxy=" + list, "NO_PROXY=" + list}
}

// ProxyCatchesLoopback reports whether curl may send a request for 127.0.0.1 to a proxy.
func ProxyCatchesLoopback(getenv func(string) string) bool {
	list := cmp.Or(getenv("no_proxy"), getenv("NO_PROXY"))
	return isSet(getenv) && list != "*" && !strings.Contains(list, "127.0.0.")
}

func isSet(getenv func(string) string) bool {
	return slices.ContainsFunc(proxies, func(name string) bool {
		return getenv(name) != "" || getenv(strings.ToUpper(name)) != ""
	})
}

// ProxyForBuilds returns the variables that the build of an image gets. It leaves out proxies on loopback addresses,
// which a container cannot reach.
func ProxyForBuilds(getenv func(string) string) map[string]string {
	variables := map[string]string{}
	for _, name := range append([]string{"no_proxy"}, proxies...) {
		for _, name := range []string{name, strings.ToUpper(name)} {
			value := getenv(name)
			if value != "" && !strings.Contains(value, "://localhost") && !strings.Contains(value, "://127.") {
				variables[name] = value
			}
		}
	}
	return variables
}
