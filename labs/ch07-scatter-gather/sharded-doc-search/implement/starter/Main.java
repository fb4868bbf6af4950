import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;

/** The root of a search. CONTRACT.md describes what this program must do. */
public class Main {
    static final Map<String, List<String>> SHARDS =
        Map.of("0/2", List.of("leaf-1", "leaf-2"), "1/2", List.of("leaf-3", "leaf-4"));

    /** A leaf's results. Each hit is a JSON object: long score = Json.get(hit, "score"). */
    record Results(long total, List<Object> hits) {}

    /** Returns a leaf's results. It throws if the leaf fails. The timeout 0 means none. */
    static Results askLeaf(String leaf, String shard, String query, int timeoutMillis) throws IOException {
        String url = "http://" + leaf + ":8080/search?q=" + URLEncoder.encode(query, UTF_8) + "&shard=" + shard;
        Http.Response response = Http.get(url, timeoutMillis);
        if (response.status() != 200) {
            throw new IOException(leaf + " responded with " + response.status());
        }
        Object results = Json.parse(response.body());
        return new Results(Json.get(results, "total"), Json.get(results, "hits"));
    }

    /** Returns the response for the user. Each request runs in its own thread. */
    static Http.Response search(String query) throws Exception {
        return new Http.Response(501, Json.write(Map.of("error", "search is not written yet")));
    }

    public static void main(String[] args) throws IOException {
        Http.serve(request -> search(request.query("q")));
    }
}
