// Model-written, after a public bug report.
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.util.concurrent.Executors;
import org.apache.http.client.methods.HttpGet;
import org.apache.http.impl.client.HttpClients;
import org.apache.http.util.EntityUtils;

public class App {
  public static void main(String[] args) throws Exception {
    var client = HttpClients.createDefault(); // two connections for each server
    var server = HttpServer.create(new InetSocketAddress(8000), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", x -> {
      var r = client.execute(new HttpGet("http://upstream:8000/"));
      boolean good = r.getStatusLine().getStatusCode() == 200;
      if (good) EntityUtils.consume(r.getEntity()); // the bug: an error's body is never read
      x.sendResponseHeaders(good ? 200 : 500, -1);
      x.close();
    });
    server.start();
  }
}
