import java.io.IOException;

/** A client that retries. CONTRACT.md describes what this program must do. */
public class Main {
    /** Makes one attempt, and returns the response. It throws if there is none. The 0 means that it has no timeout. */
    static Http.Response callStock(String path) throws IOException {
        return Http.get("http://stock:8080" + path, 0);
    }

    /** Returns the response for the user. Each request runs in its own thread. */
    static Http.Response fetch(String path) throws Exception {
        return new Http.Response(501, "fetch is not written yet");
    }

    public static void main(String[] args) throws IOException {
        Http.serve(request -> fetch(request.path()));
    }
}
