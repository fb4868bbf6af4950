import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Map;

/** A solution of circuit-breaker, with the starter's class Http. */
public class Main {
    enum Admission { NORMAL, PROBE, REFUSED }

    static final int THRESHOLD = 5;
    static final long PAUSE_NANOS = 2_000_000_000L;

    static int failures; // in a row
    static long pauseEnds;
    static boolean probing;

    static synchronized Admission admit() {
        if (failures < THRESHOLD) {
            return Admission.NORMAL;
        }
        if (probing || System.nanoTime() - pauseEnds < 0) {
            return Admission.REFUSED;
        }
        probing = true;
        return Admission.PROBE;
    }

    static synchronized void count(Admission admission, boolean failed) {
        if (admission == Admission.PROBE) {
            probing = false;
        } else if (failures >= THRESHOLD) {
            return; // this call began before the breaker opened
        }
        failures = failed ? failures + 1 : 0;
        pauseEnds = System.nanoTime() + PAUSE_NANOS;
    }

    static Http.Response forward(String payment) {
        try {
            return Http.post("http://payments:8080/payments", payment, Map.of(), 1000);
        } catch (SocketTimeoutException e) {
            return new Http.Response(504, "payments did not respond in time");
        } catch (IOException e) {
            return new Http.Response(502, e.toString());
        }
    }

    public static void main(String[] args) throws IOException {
        Http.serve(request -> {
            Admission admission = admit();
            if (admission == Admission.REFUSED) {
                return new Http.Response(503, "the breaker is open");
            }
            Http.Response response = forward(request.body());
            count(admission, response.status() >= 500);
            return response;
        });
    }
}
