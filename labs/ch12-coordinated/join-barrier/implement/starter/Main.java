import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A barrier with a reduce. CONTRACT.md describes what this program must do. */
public class Main {
    /** Sends a report to the next stage once. It returns the status, or 0 if there was no response. */
    static int post(Map<String, ?> report, Map<String, String> headers) {
        try {
            return Http.post("http://reports:8080/reports", Json.write(report), headers, 1000).status();
        } catch (IOException e) {
            return 0;
        }
    }

    static Http.Response create(String name, List<String> parts) throws IOException {
        return new Http.Response(501, "create is not written yet");
    }

    static Http.Response add(String name, String part, int value) throws IOException {
        return new Http.Response(501, "add is not written yet");
    }

    public static void main(String[] args) throws IOException {
        // Each request runs in its own thread.
        Http.serve(request -> {
            if (request.method().equals("POST")) { // /joins?name=JOIN&parts=PART,PART
                return create(request.query("name"), List.of(request.query("parts").split(",")));
            }
            String[] path = request.path().split("/"); // /joins/JOIN/parts/PART
            return add(path[2], path[4], Integer.parseInt(request.body().trim()));
        });
    }
}
