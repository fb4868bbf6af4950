// Model-written, after a public bug report.
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import java.net.InetSocketAddress;
import java.sql.SQLException;

public class App {
  public static void main(String[] args) throws Exception {
    var pool = new HikariDataSource();
    pool.setJdbcUrl("jdbc:postgresql://db/postgres?user=postgres&password=secret&sslmode=disable&socketTimeout=5");
    pool.setMaximumPoolSize(4);
    try (var c = pool.getConnection()) { c.createStatement().execute("create table if not exists assets(body text)"); }
    var server = HttpServer.create(new InetSocketAddress(8000), 0);
    server.createContext("/", x -> {
      int status = 200;
      try (var c = pool.getConnection(); var insert = c.prepareStatement("insert into assets values (?)")) {
        c.setAutoCommit(false);
        insert.setString(1, new String(x.getRequestBody().readAllBytes()));
        insert.executeUpdate();
        try { c.commit(); } catch (SQLException e) { System.out.println(e); } // the bug
      } catch (SQLException e) { status = 500; }
      x.sendResponseHeaders(status, -1);
      x.close();
    });
    server.start();
  }
}
