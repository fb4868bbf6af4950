import java.io.IOException;

/** An exporter from Redis to Prometheus. CONTRACT.md describes what this program must do. */
public class Main {
    static Http.Response metrics() throws IOException {
        String info = Redis.call("redis", 0, "INFO");
        System.out.println("Redis answered INFO with " + info.length() + " bytes");
        return new Http.Response(501, "metrics is not written yet");
    }

    public static void main(String[] args) throws IOException {
        Http.serve(request -> request.path().equals("/metrics") ? metrics() : new Http.Response(404, "not found\n"));
    }
}
