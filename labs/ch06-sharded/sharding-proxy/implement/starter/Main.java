import java.io.IOException;
import java.util.List;

/** A consistent sharding proxy. CONTRACT.md describes what this program must do. */
public class Main {
    static final List<String> FIRST_SHARDS = List.of("shard-1", "shard-2", "shard-3");

    /** Fetches a page from a shard, with its header X-Shard. The status is 502 if there is no response. */
    static Http.Response get(String shard, String key) {
        try {
            return Http.get("http://" + shard + ":8080/pages/" + key, 1000);
        } catch (IOException e) {
            return new Http.Response(502, shard + ": " + e);
        }
    }

    static Http.Response page(String key) {
        return new Http.Response(501, "page is not written yet");
    }

    static Http.Response setShards(List<String> shards) {
        return new Http.Response(501, "setShards is not written yet");
    }

    public static void main(String[] args) throws IOException {
        // Each request runs in its own thread.
        Http.serve(request -> request.method().equals("PUT")
            ? setShards(Json.parse(request.body()))
            : page(request.path().replaceFirst("^/pages/", "")));
    }
}
