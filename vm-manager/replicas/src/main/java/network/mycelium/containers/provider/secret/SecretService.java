package network.mycelium.containers.provider.secret;

import java.security.MessageDigest;
import java.util.List;
import java.util.regex.Pattern;
import network.mycelium.containers.ContainerSecrets;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.Statement;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Stores secrets and configuration values as sealed statements. Thread-safe.
@Component
public final class SecretService implements ContainerSecrets {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?");

    private final SealedStatements sealed;

    @Activate
    public SecretService(@Reference SealedStatements sealed) {
        this.sealed = sealed;
    }

    static Kind kind(String statement) {
        return statement.equals(SealedStatements.SECRET) ? Kind.SECRET : Kind.CONFIG;
    }

    private static String statement(Kind kind) {
        return switch (kind) {
            case SECRET -> SealedStatements.SECRET;
            case CONFIG -> SealedStatements.CONFIG;
        };
    }

    static void checkName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "Invalid NAME \"%s\": expected 1 to 63 letters, digits, dots, hyphens and underscores."
                            .formatted(name));
        }
    }

    @Override
    public List<String> names(Kind kind) {
        return sealed.of(statement(kind)).stream()
                .map(Statement::key)
                .filter(key -> !LargeValues.isPart(key))
                .toList();
    }

    @Override
    public Statement put(Kind kind, String name, byte[] value, Readers readers) throws IdentityException {
        checkName(name);
        return new LargeValues(sealed).publish(statement(kind), name, value, readers);
    }

    @Override
    public Statement remove(Kind kind, String name) throws IdentityException {
        return new LargeValues(sealed).withdraw(statement(kind), name);
    }

    @Override
    public boolean matches(Kind kind, String name, byte[] value) {
        try {
            return MessageDigest.isEqual(new LargeValues(sealed).read(statement(kind), name), value);
        } catch (IdentityException _) {
            return false;
        }
    }
}
