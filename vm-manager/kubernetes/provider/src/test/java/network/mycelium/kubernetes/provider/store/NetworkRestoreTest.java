package network.mycelium.kubernetes.provider.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URLEncoder;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkRestoreTest extends StoreFixture {
    private static final long GAP = 1_000_000_000;

    /// Loses all nodes, and puts the keys into a new spore, as the component spores does.
    private void restoreNetwork(ObjectKey... objects) throws Exception {
        stop();
        FakeSpore lost = spore;
        spore = new FakeSpore();
        followEachCommit();
        spore.pass(GAP);
        var lines = new StringBuilder();
        for (ObjectKey key : objects) {
            KeyValue value = lost.get(StoreKeys.of(key)).orElseThrow();
            spore.put(value.key(), value.value());
            lines.append("%d %s\n".formatted(value.modified(), URLEncoder.encode(value.key(), UTF_8)));
        }
        Files.createDirectories(temp.resolve(NetworkRestore.REVISIONS).getParent());
        Files.writeString(temp.resolve(NetworkRestore.REVISIONS), (GAP + objects.length) + " " + now + "\n" + lines);
    }

    private Node adopted(String name) throws Exception {
        var node = new Node(name);
        var restore = new NetworkRestore(temp, node.store);
        assertThat(restore.awaitsAdoption()).isTrue();
        restore.adopt();
        assertThat(restore.awaitsAdoption()).isFalse();
        return node;
    }

    private void remove(String operator, Instant time) {
        operators.remove(operator);
        removed.put(operator, time);
    }

    @Test
    void objects_secrets_and_deletions_of_a_lost_operator_return_over_an_older_local_copy() throws Exception {
        var ash = new Node("ash");
        ash.put(A, "old");
        ash.put(B, "deleted later");
        ash.stop();
        var birch = new Node("birch");
        birch.put(A, "new");
        birch.put(SECRET, "hunter2");
        birch.store.remove(B, birch.version(B));
        restoreNetwork(A, B, SECRET);
        remove("birch", now.plusSeconds(1));

        for (Node node : List.of(adopted("ash"), new Node("late"))) {
            assertThat(node.value(A)).isEqualTo("new");
            assertThat(node.store.wasDeleted(B)).isTrue();
            assertThat(node.store.ignored()).isEmpty();
        }
        assertThat(nodes.getFirst().value(SECRET)).isEqualTo("hunter2");
    }

    @Test
    void a_newer_local_copy_wins() throws Exception {
        var ash = new Node("ash");
        ash.put(A, "old");
        byte[] older = raw(A);
        ash.store.remove(A, ash.version(A));
        spore.put(StoreKeys.of(A), older);
        restoreNetwork(A);
        assertThat(adopted("ash").value(A)).isEqualTo("absent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replayed before", "replayed after", "removed operator", "member"})
    void a_value_that_did_not_count_in_the_backup_stays_ignored(String fault) throws Exception {
        var birch = new Node("birch");
        birch.put(B, "other");
        Node signer = fault.equals("member") ? new Node("member") : birch;
        byte[] value = ObjectRecord.of(signer, A, 1, 0, Optional.of(Kind.CONFIG_MAP.newObject("default", "a")))
                .seal(signer.envelopes());
        pass(fault.equals("replayed before") ? LONG_AFTER : 0);
        spore.put(StoreKeys.of(A), value);
        restoreNetwork(A);
        remove("birch", now.plusSeconds(fault.equals("removed operator") ? -1 : 1));
        if (fault.equals("replayed after")) {
            spore.put(StoreKeys.of(A), value);
        }
        Node ash = adopted("ash");
        assertThat(ash.store.get(A)).isEmpty();
        assertThat(ash.store.ignored()).containsOnlyKeys(StoreKeys.of(A));
    }

    @Test
    void an_adoption_that_fails_is_done_again() throws Exception {
        new Node("birch").put(A, "1");
        restoreNetwork(A);
        var ash = new Node("ash");
        assertThat(ash.value(A)).as("before the adoption").isEqualTo("absent");
        spore.failure = CoordinationException.Kind.FULL;
        assertThatThrownBy(new NetworkRestore(temp, ash.store)::adopt).isInstanceOf(StatusException.class);
        spore.failure = null;
        ash.stop();
        assertThat(adopted("ash").value(A)).isEqualTo("1");
    }
}
