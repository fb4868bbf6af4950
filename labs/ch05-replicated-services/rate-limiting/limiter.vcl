# The limiter. To change it, make a copy of the lab with `ddsctl lab init rate-limiting ./my-rate-limiting` and start it with `ddsctl lab up ./my-rate-limiting`.
# After each change, run `ddsctl lab apply ./my-rate-limiting`.
vcl 4.1;

import directors;
import vsthrottle;

# Stop sending lookups to a replica if fifty are waiting there.
backend replica_1 { .host = "replica-1"; .port = "8080"; .max_connections = 50; }
backend replica_2 { .host = "replica-2"; .port = "8080"; .max_connections = 50; }

sub vcl_init {
    new replicas = directors.round_robin();
    replicas.add_backend(replica_1);
    replicas.add_backend(replica_2);
}

sub vcl_recv {
    # Identify the client by its API key, or by its address if it has no key.
    if (req.http.X-Api-Key) {
        set req.http.X-Who = "key " + req.http.X-Api-Key;
    } else {
        set req.http.X-Who = "address " + client.ip;
    }
    set req.backend_hint = replicas.backend();
    # Each client has a bucket of 20 tokens, refilled with 20 tokens in 1 s. Each request takes one token, and a request that finds none is
    # rejected. If you change the rate here, change it below as well.
    if (vsthrottle.is_denied(req.http.X-Who, 20, 1s)) {
        return (synth(429, "Too Many Requests"));
    }
    # Ask now, and not when the response arrives: each call adds the tokens for the time since the last accepted request again.
    set req.http.X-Remaining = vsthrottle.remaining(req.http.X-Who, 20, 1s);
    # This Varnish limits requests and does not cache anything.
    return (pass);
}

sub vcl_deliver {
    set resp.http.RateLimit-Limit = "20";
    set resp.http.RateLimit-Remaining = req.http.X-Remaining;
    set resp.http.RateLimit-Reset = "1";
    set resp.http.RateLimit-Policy = "20;w=1";
}

sub vcl_synth {
    if (resp.status == 429) {
        set resp.http.RateLimit-Limit = "20";
        set resp.http.RateLimit-Remaining = "0";
        set resp.http.RateLimit-Reset = "1";
        set resp.http.RateLimit-Policy = "20;w=1";
        # The number of seconds after which the client should try again.
        set resp.http.Retry-After = "1";
        set resp.http.Content-Type = "text/plain; charset=utf-8";
        synthetic({"The limit is 20 requests per second. Try again in one second.
"});
        return (deliver);
    }
}
