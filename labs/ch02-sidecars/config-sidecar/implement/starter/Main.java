import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;

/** A configuration sidecar. CONTRACT.md describes what this program must do. */
public class Main {
    static final String KEY = Base64.getEncoder().encodeToString("app/config".getBytes(UTF_8));
    static final Path FILE = Path.of("/data/app.conf");

    /** Sends a request such as post("http://app:8080/reload", ""), and returns the body. Only 200 is no error. */
    static String post(String url, String body) throws IOException {
        Http.Response response = Http.post(url, body, Map.of(), 1000);
        if (response.status() != 200) {
            throw new IOException(url + " answered with " + response.status());
        }
        return response.body();
    }

    static byte[] readKey() throws IOException {
        Object response = Json.parse(post("http://etcd:2379/v3/kv/range", Json.write(Map.of("key", KEY))));
        String value = Json.get(response, "kvs", 0, "value");
        return Base64.getDecoder().decode(value == null ? "" : value);
    }

    public static void main(String[] args) throws Exception {
        System.out.println("the key contains " + new String(readKey(), UTF_8));
        System.out.println("copying it to " + FILE + " is not written yet");
        Thread.sleep(Long.MAX_VALUE); // a sidecar never exits
    }
}
