import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** A solution of replicated-service with the JDK's HttpClient, which is slow until it is warm. */
public class Main {
    static final List<String> REPLICAS = List.of("dictionary-1", "dictionary-2", "dictionary-3");
    static final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    static final Set<String> notReady = ConcurrentHashMap.newKeySet();

    static Http.Response get(String replica, String path, int timeoutMillis) {
        URI uri = URI.create("http://" + replica + ":8080" + path);
        HttpRequest request = HttpRequest.newBuilder(uri).timeout(Duration.ofMillis(timeoutMillis)).build();
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return new Http.Response(response.statusCode(), response.body());
        } catch (IOException | InterruptedException e) {
            return new Http.Response(502, e.toString());
        }
    }

    static void probe(String replica) {
        if (get(replica, "/readyz", 500).status() == 200) {
            notReady.remove(replica);
        } else {
            notReady.add(replica);
        }
    }

    static Http.Response lookUp(String path) {
        List<String> order = new ArrayList<>(REPLICAS);
        Collections.shuffle(order);
        Set<String> last = Set.copyOf(notReady);
        order.sort((a, b) -> Boolean.compare(last.contains(a), last.contains(b)));
        for (String replica : order) {
            Http.Response response = get(replica, path, 1000);
            if (response.status() < 500) {
                return response;
            }
        }
        return new Http.Response(503, "no replica can answer");
    }

    public static void main(String[] args) throws IOException {
        var probes = Executors.newScheduledThreadPool(REPLICAS.size());
        for (String replica : REPLICAS) {
            probes.scheduleWithFixedDelay(() -> probe(replica), 0, 200, TimeUnit.MILLISECONDS);
        }
        Http.serve(request -> lookUp(request.path()));
    }
}
