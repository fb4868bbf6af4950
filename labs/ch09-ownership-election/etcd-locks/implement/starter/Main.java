import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Base64;
import java.util.Map;

/** A lock with a lease in etcd. CONTRACT.md describes what this program must do. */
public class Main {
    static final String NAME = System.getenv("HOSTNAME");
    static final String KEY = encode("locks/vault");

    static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /**
     * Sends a request such as etcd("kv/range", Map.of("key", KEY)), and returns the response. It throws if etcd fails.
     * Read the response like this: String revision = Json.get(response, "header", "revision").
     */
    static Object etcd(String path, Map<String, ?> request) throws IOException {
        Http.Response response = Http.post("http://etcd:2379/v3/" + path, Json.write(request), Map.of(), 2000);
        // 404 is the answer about a lease that has expired.
        if (response.status() != 200 && response.status() != 404) {
            throw new IOException("etcd answered " + path + " with " + response.status());
        }
        return Json.parse(response.body());
    }

    static Http.Response acquire() throws IOException {
        return new Http.Response(501, "acquire is not written yet");
    }

    static Http.Response release() throws IOException {
        return new Http.Response(501, "release is not written yet");
    }

    public static void main(String[] args) throws IOException {
        // Each request runs in its own thread. An exception becomes the status 500.
        Http.serve(request -> request.path().equals("/acquire") ? acquire() : release());
    }
}
