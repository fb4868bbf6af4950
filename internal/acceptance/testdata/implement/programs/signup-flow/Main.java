import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/** A solution of signup-flow, with the starter's classes Http, Json and Redis. */
public class Main {
    static void send(String id, String user, int number) {
        String letter = Json.write(Map.of("event", id, "user", user, "number", number));
        while (true) {
            try {
                if (Http.post("http://mail:8080/letters", letter, Map.of("Idempotency-Key", id), 6000).status() < 300) {
                    return;
                }
            } catch (IOException e) {
                System.out.println("trying again: " + e);
            }
            LockSupport.parkNanos(200_000_000);
        }
    }

    static void save(String position) {
        try {
            Redis.call("redis", 5000, "SET", "position", position);
        } catch (IOException e) {
            e.printStackTrace();
        }
    }

    public static void main(String[] args) throws IOException {
        Executor threads = Executors.newCachedThreadPool();
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        CompletableFuture<Void> saved = done;
        Map<String, CompletableFuture<Void>> latest = new HashMap<>(); // the last letter of each user
        String stored = Redis.call("redis", 5000, "GET", "position");
        for (String position = stored == null ? "0" : stored; ; ) {
            Object reply = Redis.call("redis", 5000, "XREAD", "BLOCK", "1000", "STREAMS", "events", position);
            List<Object> entries = reply == null ? List.of() : Json.get(reply, 0, 1);
            for (Object entry : entries) {
                String id = Json.get(entry, 0);
                List<String> fields = Json.get(entry, 1);
                String user = fields.get(1);
                Runnable letter = () -> send(id, user, Integer.parseInt(fields.get(3)));
                latest.put(user, latest.getOrDefault(user, done).thenRunAsync(letter, threads));
                saved = saved.runAfterBothAsync(latest.get(user), () -> save(id), threads);
                position = id;
            }
        }
    }
}
