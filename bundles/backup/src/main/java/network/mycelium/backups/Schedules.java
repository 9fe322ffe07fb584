package network.mycelium.backups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.identity.SealedStatements.SECRET;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.node.command.Access;

/// Stores the schedule and the passphrase as secrets. No deployment can name a secret with a slash. Thread-safe.
record Schedules(SealedStatements sealed) {
    static final String KEY = "backup/schedule";
    static final String PASSPHRASE = "backup/passphrase";

    Optional<Schedule> find() throws IOException {
        boolean exists = sealed.of(SECRET).stream().anyMatch(one -> one.key().equals(KEY));
        return exists ? Optional.of(Schedule.parse(read(KEY))) : Optional.empty();
    }

    Schedule get() throws IOException {
        return find().orElseThrow(() -> new IOException("The network has no backups. Run `backup schedule` first."));
    }

    /// Only operators can read it.
    char[] passphrase() throws IOException {
        return new String(read(PASSPHRASE), UTF_8).toCharArray();
    }

    private byte[] read(String key) throws IOException {
        try {
            return sealed.read(SECRET, key);
        } catch (IdentityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    void set(Schedule schedule) throws IOException {
        publish(KEY, schedule.bytes(), Access.STANDARD);
    }

    void setPassphrase(String passphrase) throws IOException {
        publish(PASSPHRASE, passphrase.getBytes(UTF_8), Access.FULL);
    }

    private void publish(String key, byte[] content, Access least) throws IOException {
        try {
            sealed.publish(SECRET, key, content, new Readers(least, List.of(), Map.of()));
        } catch (IdentityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
