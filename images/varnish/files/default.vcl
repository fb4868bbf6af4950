vcl 4.1;

# Default configuration: responds with a message that explains what is missing.
backend default none;

sub vcl_recv {
    return (synth(503, "Mount a configuration at /etc/varnish/default.vcl"));
}
