import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;

/** Serves and sends HTTP requests. You do not need to change this file. */
class Http {
    record Request(String method, URI uri, String body) {
        String path() {
            return uri.getRawPath();
        }

        /** Returns a parameter of the query, or "" if it is missing. */
        String query(String name) {
            for (String pair : String.valueOf(uri.getRawQuery()).split("&")) {
                if (pair.startsWith(name + "=")) {
                    return URLDecoder.decode(pair.substring(name.length() + 1), UTF_8);
                }
            }
            return "";
        }
    }

    record Response(int status, String body, Map<String, String> headers) {
        Response(int status, String body) {
            this(status, body, Map.of());
        }
    }

    interface Handler {
        Response handle(Request request) throws Exception;
    }

    /** Serves port 8080 in the background. Each request runs in its own thread. An exception becomes the status 500. */
    static void serve(Handler handler) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 128);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", exchange -> {
            try (exchange) {
                Response response = answer(handler, exchange);
                byte[] body = response.status() == 204 ? new byte[0] : response.body().getBytes(UTF_8);
                exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
                response.headers().forEach(exchange.getResponseHeaders()::set);
                exchange.sendResponseHeaders(response.status(), body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    private static Response answer(Handler handler, HttpExchange exchange) {
        try {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            return handler.handle(new Request(exchange.getRequestMethod(), exchange.getRequestURI(), body));
        } catch (Exception e) {
            e.printStackTrace();
            return new Response(500, e.toString());
        }
    }

    static Response get(String url, int timeoutMillis) throws IOException {
        return call("GET", url, "", Map.of(), timeoutMillis);
    }

    static Response post(String url, String body, Map<String, String> headers, int timeoutMillis) throws IOException {
        return call("POST", url, body, headers, timeoutMillis);
    }

    /**
     * Sends a request on a new connection, and returns the response, whatever its status. Unlike the JDK's clients, it
     * never repeats a request by itself. The timeout 0 means none.
     *
     * @throws SocketTimeoutException if the time is over
     * @throws IOException if there is no response for another reason
     */
    static Response call(String method, String url, String body, Map<String, String> headers, int timeoutMillis)
            throws IOException {
        long deadline = System.nanoTime() + timeoutMillis * 1_000_000L;
        URI uri = URI.create(url);
        // With HTTP/1.0, the response comes in one piece, and then the server closes the connection.
        var request = new StringBuilder(method + " " + uri.getRawPath());
        request.append(uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery()).append(" HTTP/1.0\r\n");
        request.append("Host: " + uri.getAuthority() + "\r\nContent-Length: " + body.getBytes(UTF_8).length + "\r\n");
        headers.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort() < 0 ? 80 : uri.getPort()), timeoutMillis);
            socket.getOutputStream().write((request + "\r\n" + body).getBytes(UTF_8));
            var received = new ByteArrayOutputStream();
            byte[] buffer = new byte[8192];
            for (int size = 0; size >= 0; size = socket.getInputStream().read(buffer)) {
                received.write(buffer, 0, size);
                long left = Math.max(1, (deadline - System.nanoTime()) / 1_000_000);
                socket.setSoTimeout(timeoutMillis == 0 ? 0 : (int) left);
            }
            return parse(received.toString(ISO_8859_1));
        }
    }

    /** Parses a response in which each character is a byte. */
    private static Response parse(String received) throws IOException {
        String[] parts = received.split("\r\n\r\n", 2);
        String[] lines = parts[0].split("\r\n");
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line : lines) {
            String[] header = line.split(":", 2);
            if (header.length == 2) {
                headers.put(header[0], header[1].trim());
            }
        }
        if (parts.length < 2 || parts[1].length() < Integer.parseInt(headers.getOrDefault("Content-Length", "0"))) {
            throw new IOException("the connection was closed without a whole response");
        }
        // These describe the connection, and would be wrong if the response is passed on.
        headers.remove("Content-Length");
        headers.remove("Connection");
        String body = new String(parts[1].getBytes(ISO_8859_1), UTF_8);
        return new Response(Integer.parseInt(lines[0].split(" ")[1]), body, headers);
    }
}
