package network.mycelium.containers.provider;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.registry.Login;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.Statement;
import network.mycelium.node.command.Access;

/// Credentials for registries: this node's own, or else the network's. Its own are in a private file, with host, user
/// and Base64 password on each line. The network's are secrets. Both are read for each use. Thread-safe.
public final class Logins {
    /// The name of a secret that a deployment mounts has no slash, so no container can read these.
    private static final String PREFIX = "registry/";

    private final Path file;
    private final SealedStatements sealed;

    Logins(Path file, SealedStatements sealed) {
        this.file = file;
        this.sealed = sealed;
    }

    Optional<Login> of(String host, Consumer<String> problems) {
        String registry = Reference.registry(host);
        return local(registry, problems).or(() -> shared(registry, problems));
    }

    /// Whether the network has credentials for a registry.
    public boolean isShared(String host) {
        return sealed.of(SealedStatements.SECRET).stream()
                .anyMatch(secret -> secret.key().equals(PREFIX + host));
    }

    private Optional<Login> shared(String host, Consumer<String> problems) {
        if (!isShared(host)) {
            return Optional.empty();
        }
        try {
            String[] parts = new String(sealed.read(SealedStatements.SECRET, PREFIX + host), StandardCharsets.UTF_8)
                    .split(" ", 2);
            if (parts.length == 2) {
                return Optional.of(new Login(parts[0], parts[1]));
            }
            problems.accept("the network's credentials are invalid; run `container login` again");
            return Optional.empty();
        } catch (IdentityException e) {
            problems.accept("the network's credentials cannot be read: " + e.getMessage());
            return Optional.empty();
        }
    }

    /// Stores credentials as a secret that operators and standard members can read.
    ///
    /// @param login empty to remove the secret
    public Statement share(String host, Optional<Login> login) throws IdentityException {
        if (login.isEmpty()) {
            return sealed.withdraw(SealedStatements.SECRET, PREFIX + host);
        }
        byte[] content = (login.get().user() + " " + login.get().password()).getBytes(StandardCharsets.UTF_8);
        return sealed.publish(
                SealedStatements.SECRET, PREFIX + host, content, new Readers(Access.STANDARD, List.of(), Map.of()));
    }

    private Optional<Login> local(String host, Consumer<String> problems) {
        try {
            return Optional.ofNullable(all().get(host));
        } catch (IOException | IllegalArgumentException e) {
            problems.accept("the credentials in %s cannot be read: %s".formatted(file, e.getMessage()));
            return Optional.empty();
        }
    }

    private Map<String, Login> all() throws IOException {
        Map<String, Login> all = new TreeMap<>();
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file)) {
                String[] parts = line.strip().split(" ");
                if (parts.length == 3) {
                    byte[] password = Base64.getDecoder().decode(parts[2]);
                    all.put(
                            Reference.registry(parts[0]),
                            new Login(parts[1], new String(password, StandardCharsets.UTF_8)));
                }
            }
        }
        return all;
    }

    /// Stores credentials on this node only.
    ///
    /// @param login empty to remove them
    public synchronized void set(String host, Optional<Login> login) throws IOException {
        Map<String, Login> all = all();
        all.remove(host);
        login.ifPresent(added -> all.put(host, added));
        var text = new StringBuilder();
        all.forEach((each, who) -> text.append(each)
                .append(' ')
                .append(who.user())
                .append(' ')
                .append(Base64.getEncoder().encodeToString(who.password().getBytes(StandardCharsets.UTF_8)))
                .append('\n'));
        AtomicFiles.writePrivate(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
