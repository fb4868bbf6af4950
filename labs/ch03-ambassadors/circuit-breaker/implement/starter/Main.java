import java.io.IOException;
import java.util.Map;

/** A circuit breaker. CONTRACT.md describes what this program must do. */
public class Main {
    /** Sends a payment, and returns the response. It throws if there is none. The 0 means that it has no timeout. */
    static Http.Response callPayments(String payment) throws IOException {
        return Http.post("http://payments:8080/payments", payment, Map.of("Content-Type", "application/json"), 0);
    }

    /** Returns the response for the shop. Each request runs in its own thread. */
    static Http.Response pay(String payment) {
        return new Http.Response(501, "pay is not written yet");
    }

    public static void main(String[] args) throws IOException {
        Http.serve(request -> pay(request.body()));
    }
}
