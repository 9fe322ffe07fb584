package network.mycelium.containers.provider.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Optional;
import network.mycelium.containers.provider.volume.network.VolumeClaim;
import network.mycelium.node.backup.BackupPart.Stored;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation.Put;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The first node backs up "old", and then saves "new". The other is the restored node, with the key of that moment.
@Timeout(300)
class NetworkBackupsTest extends TwoVolumeNodes {
    private static final String NAME = "db_data";

    private Stored backUp(boolean isCurrent) throws IOException {
        var out = new ByteArrayOutputStream();
        try (Held held = one.hold(DEPLOYMENT)) {
            write(held, "old text");
            var backups = new NetworkBackups(one);
            backups.write(backups.own().getFirst(), out);
            Files.writeString(data(held).resolve("file"), "new text");
        }
        // As if further saves had followed.
        facts.commit(Transaction.of(Put.text(VolumeClaim.KEYS + NAME, told()[0])));
        return new Stored(
                "network/" + NAME, Instant.EPOCH, isCurrent, () -> new ByteArrayInputStream(out.toByteArray()));
    }

    private String started() throws IOException {
        try (Held held = other.hold(DEPLOYMENT)) {
            return Files.readString(data(held).resolve("file"));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, false, old text", "true, true, old text", "false, false, old text", "false, true, new text"})
    void a_volume_continues_from_its_item_unless_it_ran_later(boolean isCurrent, boolean hasPins, String expected)
            throws IOException {
        Stored item = backUp(isCurrent);
        all.getFirst().up = hasPins;

        new NetworkBackups(other).restore(NAME, item, true);

        assertThat(started()).isEqualTo(expected);
    }

    @Test
    void a_volume_waits_for_an_item_that_failed_and_is_not_replaced_once_it_ran() throws IOException {
        Stored item = backUp(true);
        var backups = new NetworkBackups(other);
        var failing = new Stored(item.name(), item.time(), true, () -> {
            throw new IOException("unreachable");
        });

        assertThatThrownBy(() -> backups.restore(NAME, failing, true)).hasMessage("unreachable");
        assertThatThrownBy(this::started).hasMessageContaining("waits for its backup");
        backups.restore(NAME, item, false);
        try (Held held = other.hold(DEPLOYMENT)) {
            assertThat(data(held).resolve("file")).hasContent("old text");
            Files.writeString(data(held).resolve("file"), "later");
        }
        String key = facts.text(VolumeClaim.KEYS + NAME);
        backups.restore(NAME, item, false);
        assertThat(facts.text(VolumeClaim.KEYS + NAME)).isEqualTo(key);
    }

    @Test
    void without_an_item_or_a_save_the_reason_names_the_ways_out() throws IOException {
        backUp(true);
        all.getFirst().up = false;

        assertThatThrownBy(this::started).hasMessageContainingAll("`spore put", "`spore delete");
    }

    @Test
    void an_item_is_restored_beside_the_volume() throws IOException {
        Stored item = backUp(true);

        String aside =
                new NetworkBackups(other).restoreBeside(VolumeName.parse(NAME).orElseThrow(), item);

        try {
            assertThat(other.store().open(aside, Optional.empty()).resolve("file"))
                    .hasContent("old text");
        } finally {
            other.store().close(aside);
        }
        assertThat(started()).isEqualTo("new text");
    }
}
