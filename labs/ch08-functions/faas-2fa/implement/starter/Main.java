import java.io.IOException;
import java.util.Map;

/** Two-factor login. CONTRACT.md describes what this program must do. */
public class Main {
    /** Sends a command such as redis("GET", "key"). It returns a single reply as text, or null. */
    static String redis(String... words) throws IOException {
        return Redis.call("codes", 2000, words);
    }

    /** Asks the gateway to send a code. It throws unless the gateway responds with 2xx. */
    static void sendSms(String user, String code, Map<String, String> headers) throws IOException {
        String message = Json.write(Map.of("user", user, "code", code));
        int status = Http.post("http://sms:8080/sms", message, headers, 2000).status();
        if (status >= 300) {
            throw new IOException("the gateway responded with " + status);
        }
    }

    static Http.Response login(String eventId, String user) throws IOException {
        return new Http.Response(501, "login is not written yet");
    }

    static Http.Response verify(String user, String code) throws IOException {
        return new Http.Response(501, "verify is not written yet");
    }

    public static void main(String[] args) throws IOException {
        // Each request runs in its own thread. An exception becomes the status 500.
        Http.serve(request -> {
            Map<String, String> body = Json.parse(request.body());
            return request.path().equals("/events/login")
                ? login(body.get("id"), body.get("user"))
                : verify(body.get("user"), body.get("code"));
        });
    }
}
