import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * Compiles /program/source once for each connection to a port on localhost. It answers with the compiler's messages,
 * and then with a line that contains its exit code. A compiler that keeps running is several times as fast as javac.
 */
public class CompileServer {
    static final String[] OPTIONS = {
        "-d", "/program/classes", "-cp", "/program/classes", "-proc:none",
        "-XDstringConcat=inline", // otherwise the program generates code for each concatenation when it first runs
    };

    public static void main(String[] args) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (var server = new ServerSocket(Integer.parseInt(args[0]), 1, InetAddress.getLoopbackAddress())) {
            while (true) {
                try (Socket client = server.accept(); Stream<Path> files = Files.walk(Path.of("/program/source"))) {
                    Stream<String> sources = files.filter(Files::isRegularFile).map(Path::toString).sorted();
                    String[] arguments = Stream.concat(Stream.of(OPTIONS), sources).toArray(String[]::new);
                    var out = new PrintStream(client.getOutputStream(), true);
                    out.println(compiler.run(null, out, out, arguments));
                }
            }
        }
    }
}
