import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Sends commands to Redis. You do not need to change this file. */
class Redis {
    /**
     * Sends a command such as Redis.call("redis", 2000, "GET", "a") on a new connection, and returns the reply: a
     * String, also for a number, a List, or null. The timeout 0 means none.
     *
     * @throws IOException if Redis replies with an error, or not at all
     */
    @SuppressWarnings("unchecked")
    static <T> T call(String host, int timeoutMillis, String... words) throws IOException {
        var command = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            command.append("$" + word.getBytes(UTF_8).length + "\r\n" + word + "\r\n");
        }
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, 6379), timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.getOutputStream().write(command.toString().getBytes(UTF_8));
            return (T) reply(new BufferedInputStream(socket.getInputStream()));
        }
    }

    private static Object reply(InputStream in) throws IOException {
        var line = new StringBuilder();
        while (line.indexOf("\r\n") < 0) {
            line.append(read(in, 1));
        }
        char kind = line.charAt(0);
        String rest = line.substring(1).trim();
        if (kind == '+' || kind == ':') {
            return rest;
        }
        if (kind != '$' && kind != '*') {
            throw new IOException("Redis replied with " + rest);
        }
        int size = Integer.parseInt(rest);
        if (size < 0) {
            return null;
        }
        if (kind == '$') {
            String text = read(in, size);
            read(in, 2);
            return text;
        }
        List<Object> list = new ArrayList<>();
        while (list.size() < size) {
            list.add(reply(in));
        }
        return list;
    }

    private static String read(InputStream in, int size) throws IOException {
        byte[] bytes = in.readNBytes(size);
        if (bytes.length < size) {
            throw new EOFException("Redis closed the connection before the end of its reply");
        }
        return new String(bytes, UTF_8);
    }
}
