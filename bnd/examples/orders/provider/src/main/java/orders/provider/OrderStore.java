package orders.provider;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import java.util.UUID;
import orders.Orders;
import org.apache.commons.text.WordUtils;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jdbc.DataSourceFactory;
import org.slf4j.LoggerFactory;

/// Stores orders in an in-memory database of the node's own H2 driver.
@Component(immediate = true)
public final class OrderStore implements Orders {
    private final Logger log = (Logger) LoggerFactory.getLogger(OrderStore.class);
    private final ObjectMapper json = new ObjectMapper();
    private final HikariDataSource pool = new HikariDataSource();

    @Activate
    public OrderStore(@Reference(target = "(osgi.jdbc.driver.class=org.h2.Driver)") DataSourceFactory driver)
            throws SQLException {
        log.getLoggerContext().getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
        var database = new Properties();
        database.setProperty(DataSourceFactory.JDBC_URL, "jdbc:h2:mem:" + UUID.randomUUID());
        pool.setDataSource(driver.createDataSource(database));
        pool.setMaximumPoolSize(2);
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("CREATE TABLE orders (id INT GENERATED ALWAYS AS IDENTITY, item VARCHAR)");
        } catch (SQLException e) {
            // A component whose activation fails is not deactivated.
            pool.close();
            throw e;
        }
    }

    @Deactivate
    void deactivate() {
        pool.close();
    }

    @Override
    public String place(String item) {
        String name = WordUtils.capitalize(item);
        try (var connection = pool.getConnection();
                var insert = connection.prepareStatement(
                        "INSERT INTO orders (item) VALUES (?)", Statement.RETURN_GENERATED_KEYS)) {
            insert.setString(1, name);
            insert.executeUpdate();
            var keys = insert.getGeneratedKeys();
            keys.next();
            log.info("Stored an order for {}", name);
            return json.createObjectNode().put("id", keys.getInt(1)).put("item", name).toString();
        } catch (SQLException e) {
            throw new IllegalStateException("Cannot store the order for " + name, e);
        }
    }
}
