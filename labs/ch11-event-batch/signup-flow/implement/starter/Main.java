import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A stage of a pipeline. CONTRACT.md describes what this program must do. */
public class Main {
    record Event(String id, String user, int number) {}

    /** Sends a command such as redis("GET", "a"), and returns the reply: a String, a List or null. */
    static <T> T redis(String... words) throws IOException {
        return Redis.call("redis", 5000, words);
    }

    /** Returns the next events after an ID, or none if none arrives within a second. */
    static List<Event> read(String after) throws IOException {
        Object reply = redis("XREAD", "COUNT", "100", "BLOCK", "1000", "STREAMS", "events", after);
        List<Object> entries = reply == null ? List.of() : Json.get(reply, 0, 1);
        List<Event> events = new ArrayList<>();
        for (Object entry : entries) {
            List<String> fields = Json.get(entry, 1);
            events.add(new Event(Json.get(entry, 0), fields.get(1), Integer.parseInt(fields.get(3))));
        }
        return events;
    }

    /** Asks mail once for a letter, and returns the status, or 0 if there is no response. */
    static int post(Event event, Map<String, String> headers) {
        String letter = Json.write(Map.of("event", event.id(), "user", event.user(), "number", event.number()));
        try {
            return Http.post("http://mail:8080/letters", letter, headers, 6000).status();
        } catch (IOException e) {
            return 0;
        }
    }

    public static void main(String[] args) throws Exception {
        for (Event event : read("0")) {
            System.out.println("sending a letter is not written yet: " + event);
        }
        Thread.sleep(Long.MAX_VALUE); // a mailer never exits
    }
}
