package component

// Kinds returns the kinds of component whose metrics ddsctl can read, as named in lab.yaml, in alphabetical order.
func Kinds() []string {
	return []string{
		"etcd", "haproxy", "jaeger", "kafka", "memcached", "mysql", "nginx", "prometheus", "records", "redis", "tier",
		"twemproxy", "varnish",
	}
}
