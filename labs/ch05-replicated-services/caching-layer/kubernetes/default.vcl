# The lab's cache.vcl lists each replica, and chooses among them. In Kubernetes, the Service does that.
vcl 4.1;

backend dictionary { .host = "dictionary"; .port = "8080"; .max_connections = 150; }

sub vcl_recv {
    if (req.url == "/healthz") {
        return (synth(200));
    }
    # The response is the same for every reader, so ignore cookies.
    unset req.http.Cookie;
}

sub vcl_deliver {
    if (obj.hits > 0) {
        set resp.http.X-Cache = "hit";
    } else {
        set resp.http.X-Cache = "miss";
    }
}
