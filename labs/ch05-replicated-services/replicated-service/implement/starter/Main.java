import java.io.IOException;
import java.util.List;

/** A load balancer. CONTRACT.md describes what this program must do. */
public class Main {
    static final List<String> REPLICAS = List.of("dictionary-1", "dictionary-2", "dictionary-3");

    /** Returns a replica's response. The status is 502 if there is none. */
    static Http.Response get(String replica, String path, int timeoutMillis) {
        try {
            return Http.get("http://" + replica + ":8080" + path, timeoutMillis);
        } catch (IOException e) {
            return new Http.Response(502, replica + ": " + e);
        }
    }

    /** Returns the response for the user. Each request runs in its own thread. */
    static Http.Response lookUp(String path) {
        return new Http.Response(501, "the lookup is not written yet");
    }

    public static void main(String[] args) throws IOException {
        Http.serve(request -> lookUp(request.path()));
    }
}
