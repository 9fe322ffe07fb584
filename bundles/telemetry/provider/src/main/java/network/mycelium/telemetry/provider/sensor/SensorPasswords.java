package network.mycelium.telemetry.provider.sensor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.identity.SealedStatements.SECRET;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Access;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The sealed passwords of sensors. The service exists while the node belongs to a network. Thread-safe.
///
/// They have a prefix of their own. Otherwise a caller who may add a sensor could have any secret of the network sent
/// to a broker of their choice.
@Component(service = SensorPasswords.class, property = "mycelium.network=optional")
public final class SensorPasswords {
    private static final String PREFIX = "sensor/";

    private final Statements statements;
    private final SealedStatements sealed;

    @Activate
    public SensorPasswords(@Reference Statements statements, @Reference SealedStatements sealed) {
        this.statements = statements;
        this.sealed = sealed;
    }

    boolean has(String name) {
        return sealed.of(SECRET).stream().anyMatch(statement -> statement.key().equals(PREFIX + name));
    }

    String read(String name) throws IOException {
        try {
            return new String(sealed.read(SECRET, PREFIX + name), UTF_8);
        } catch (IdentityException e) {
            throw new IOException("The password cannot be read: " + e.getMessage(), e);
        }
    }

    /// @return whether it is in effect, or needs more signatures
    String set(String name, String password, List<String> roles) throws IdentityException {
        var readers = roles.isEmpty() && has(name)
                ? sealed.readers(SECRET, PREFIX + name)
                : new SealedStatements.Readers(Access.STANDARD, roles, Map.of());
        sealed.publish(SECRET, PREFIX + name, password.getBytes(UTF_8), readers);
        return statements.told(SECRET, PREFIX + name);
    }

    String remove(String name) throws IdentityException {
        if (!has(name)) {
            throw new IllegalArgumentException("There is no password \"%s\" for sensors.".formatted(name));
        }
        sealed.withdraw(SECRET, PREFIX + name);
        return statements.told(SECRET, PREFIX + name);
    }
}
