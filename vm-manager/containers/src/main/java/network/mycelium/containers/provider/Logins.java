package network.mycelium.containers.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.containers.images.registry.Login;
import network.mycelium.files.AtomicFiles;

/// Who this node is to registries: a file that only its user reads, with host, user and password on each line, the last
/// in Base64. Read each time, so that a login holds at once. Thread-safe.
public final class Logins {
    private static final Logger LOG = System.getLogger(Logins.class.getName());

    private final Path file;

    Logins(Path file) {
        this.file = file;
    }

    Optional<Login> of(String host) {
        try {
            return Optional.ofNullable(all().get(host));
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(
                    Level.WARNING,
                    "Contacting {0} without credentials, because {1} cannot be read: {2}",
                    host,
                    file,
                    e.getMessage());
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
                    all.put(parts[0], new Login(parts[1], new String(password, StandardCharsets.UTF_8)));
                }
            }
        }
        return all;
    }

    /// @param login empty to forget the one that there is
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
