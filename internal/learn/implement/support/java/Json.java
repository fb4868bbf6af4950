import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Reads and writes JSON, which the JDK cannot do. A value is a Map, a List, a String, a Long, a Double, a Boolean or
 * null. You do not need to change this file.
 */
class Json {
    /** Returns the text of a value, such as Map.of("token", 17). */
    static String write(Object value) {
        if (value instanceof Map<?, ?> map) {
            var text = new StringJoiner(",", "{", "}");
            map.forEach((name, member) -> text.add(write(name.toString()) + ":" + write(member)));
            return text.toString();
        }
        if (value instanceof Collection<?> list) {
            var text = new StringJoiner(",", "[", "]");
            list.forEach(element -> text.add(write(element)));
            return text.toString();
        }
        if (value == null || value instanceof Number || value instanceof Boolean) {
            return String.valueOf(value);
        }
        var text = new StringBuilder("\"");
        for (char c : value.toString().toCharArray()) {
            text.append(c == '"' || c == '\\' ? "\\" + c : c < ' ' ? String.format("\\u%04x", (int) c) : c);
        }
        return text + "\"";
    }

    /** Returns a part of a value, or null if it is missing: String first = Json.get(response, "kvs", 0, "value"). */
    @SuppressWarnings("unchecked")
    static <T> T get(Object value, Object... path) {
        for (Object step : path) {
            if (value instanceof List<?> list && step instanceof Integer index) {
                value = index < list.size() ? list.get(index) : null;
            } else {
                value = value instanceof Map<?, ?> map ? map.get(step) : null;
            }
        }
        return (T) value;
    }

    /** Returns the value of a text. It throws an IllegalArgumentException if that is not JSON. */
    static <T> T parse(String text) {
        try {
            return get(new Json(text).value());
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new IllegalArgumentException("this is not JSON: " + text);
        }
    }

    private final String text;
    private int at;

    private Json(String text) {
        this.text = text;
    }

    /** Skips white space and separators, and then the given character. It reports whether that was there. */
    private boolean take(char wanted) {
        while (" \t\r\n,:".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        boolean found = text.charAt(at) == wanted;
        at += found ? 1 : 0;
        return found;
    }

    private Object value() {
        if (take('{')) {
            Map<Object, Object> map = new LinkedHashMap<>();
            while (!take('}')) {
                map.put(value(), value());
            }
            return map;
        }
        if (take('[')) {
            List<Object> list = new ArrayList<>();
            while (!take(']')) {
                list.add(value());
            }
            return list;
        }
        return take('"') ? string() : word();
    }

    private String string() {
        var result = new StringBuilder();
        for (char c = text.charAt(at++); c != '"'; c = text.charAt(at++)) {
            if (c != '\\') {
                result.append(c);
            } else if (text.charAt(at) == 'u') {
                result.append((char) Integer.parseInt(text.substring(at + 1, at + 5), 16));
                at += 5;
            } else {
                result.append("\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(text.charAt(at++))));
            }
        }
        return result.toString();
    }

    private Object word() {
        int start = at;
        while (at < text.length() && " \t\r\n,]}".indexOf(text.charAt(at)) < 0) {
            at++;
        }
        String word = text.substring(start, at);
        return switch (word) {
            case "null" -> null;
            case "true", "false" -> Boolean.valueOf(word);
            default -> word.matches("-?\\d{1,18}") ? (Object) Long.valueOf(word) : (Object) Double.valueOf(word);
        };
    }
}
