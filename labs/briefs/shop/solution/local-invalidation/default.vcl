vcl 4.1;
import directors;
import std;
probe default { .url = "/healthz"; .interval = 0.1s; .timeout = 0.3s; .window = 2; .threshold = 2; .initial = 2; }
backend a { .host = "shop-a"; .port = "8080"; .connect_timeout = 0.2s; .first_byte_timeout = 1s; }
backend b { .host = "shop-b"; .port = "8080"; .connect_timeout = 0.2s; .first_byte_timeout = 1s; }
sub vcl_init {
    new pool = directors.round_robin();
    pool.add_backend(a);
    pool.add_backend(b);
}
sub vcl_recv {
    set req.backend_hint = pool.backend();
    if (req.method != "GET" || req.url !~ "^/products/") { return (pass); }
}
sub vcl_backend_response {
    set beresp.grace = 0s;
    if (beresp.status != 200) {
        set beresp.uncacheable = true;
        set beresp.ttl = 1s;
        return (deliver);
    }
    set beresp.ttl = 60s;
}
sub vcl_deliver {
    # A changed price leaves the cache at once.
    if (req.method == "PUT" && req.url ~ "^/products/") { std.ban("req.url == " + req.url); }
}
