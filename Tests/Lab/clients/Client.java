import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;

/** Inserts rows through one JDBC connection until the file "stop" exists, and prints how many. See ../first-hour. */
public class Client {
    public static void main(String[] arguments) throws Exception {
        int rows = 0;
        try (var connection = DriverManager.getConnection(System.getenv("CONNECTION"));
             var insert = connection.prepareStatement("INSERT INTO visits VALUES (?)")) {
            for (; !Files.exists(Path.of("stop")); rows++) {
                insert.setString(1, "jdbc");
                insert.executeUpdate();
                Thread.sleep(50);
            }
        }
        System.out.println(rows);
    }
}
