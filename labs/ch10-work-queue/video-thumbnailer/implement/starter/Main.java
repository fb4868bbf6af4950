import java.io.IOException;
import java.util.List;

/** The manager of a work queue. CONTRACT.md describes what this program must do. */
public class Main {
    /** Returns the body at a path of the source, such as "/api/v1/items". */
    static String source(String path) throws IOException {
        Http.Response response = Http.get("http://source:8080" + path, 2000);
        if (response.status() != 200) {
            throw new IOException("the source answered " + path + " with " + response.status());
        }
        return response.body();
    }

    static List<String> items() throws IOException {
        return Json.get(Json.parse(source("/api/v1/items")), "items");
    }

    static Http.Response take() throws IOException {
        return new Http.Response(501, "take is not written yet");
    }

    static Http.Response done(String token) throws IOException {
        return new Http.Response(501, "done is not written yet");
    }

    static Http.Response renew(String token) throws IOException {
        return new Http.Response(501, "renew is not written yet");
    }

    public static void main(String[] args) throws IOException {
        // Each request runs in its own thread.
        Http.serve(request -> {
            String[] path = request.path().split("/"); // /tasks, or /tasks/TOKEN/ACTION
            if (path.length < 4) {
                return take();
            }
            return path[3].equals("done") ? done(path[2]) : renew(path[2]);
        });
    }
}
