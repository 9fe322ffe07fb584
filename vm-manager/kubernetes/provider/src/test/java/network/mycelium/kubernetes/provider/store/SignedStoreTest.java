package network.mycelium.kubernetes.provider.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.spores.CoordinationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SignedStoreTest extends StoreFixture {
    @Test
    void every_node_sees_a_write_with_the_same_version_and_a_stale_write_conflicts() {
        var ash = new Node("ash");
        var member = new Node("member");
        ash.put(A, "1".repeat(5000));
        JsonObject first = ash.store.get(A).orElseThrow();
        assertThat(member.store.get(A)).contains(first);

        new Node("birch").put(A, "2");
        assertThat(code(() -> ash.store.put(first, Metadata.version(first)))).isEqualTo(409);
        assertThat(code(() -> member.put(A, "3"))).isEqualTo(403);
        ash.store.remove(A, ash.version(A));
        assertThat(member.store.wasDeleted(A)).isTrue();
        assertThat(new Node("late").store.wasDeleted(A)).isTrue();
    }

    @Test
    void own_writes_count_ahead_of_the_watch_but_never_ahead_of_another_change() throws Exception {
        var ash = new Node("ash");
        List<Long> seen = new ArrayList<>();
        ash.store.listen(change -> seen.add(change.revision()));
        spore.afterCommit = () -> {};
        ash.put(A, "1");
        ash.put(A, "2");
        assertThat(ash.follower.step(Duration.ZERO)).isTrue();
        new Node("birch").put(B, "other");
        ash.store.whenLagging(ash::follow);
        ash.store.remove(A, ash.version(A));
        assertThat(seen).containsExactly(1L, 2L, 3L, 4L);
        assertThat(ash.store.ignoredTotal()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"unsigned", "altered", "older", "another key", "another network", "a member's", "missing"})
    void a_value_that_no_operator_wrote_is_ignored_reported_and_repaired(String fault) throws Exception {
        var ash = new Node("ash");
        var member = new Node("member");
        ash.put(A, "old");
        byte[] older = raw(A);
        ash.put(A, "good");
        ash.put(B, "other");
        Function<Node, byte[]> signedBy = node ->
                ObjectRecord.of(node, A, Long.MAX_VALUE, 3, Optional.empty()).seal(node.envelopes());
        network = "two";
        byte[] foreign = signedBy.apply(ash);
        network = "one";
        switch (fault) {
            case "missing" -> spore.delete(StoreKeys.of(A));
            case "unsigned" ->
                spore.put(StoreKeys.of(A), ash.store.get(A).orElseThrow().toBytes());
            case "altered" ->
                spore.put(
                        StoreKeys.of(A),
                        new String(raw(A), ISO_8859_1).replace("good", "evil").getBytes(ISO_8859_1));
            case "older" -> spore.put(StoreKeys.of(A), older);
            case "another key" -> spore.put(StoreKeys.of(A), raw(B));
            case "another network" -> spore.put(StoreKeys.of(A), foreign);
            default -> spore.put(StoreKeys.of(A), signedBy.apply(member));
        }
        ash.stop();
        var restarted = new Node("ash");
        for (Node node : List.of(restarted, member)) {
            assertThat(node.value(A)).isEqualTo("good");
            assertThat(node.store.wasDeleted(A)).isFalse();
            assertThat(node.store.ignored()).containsOnlyKeys(StoreKeys.of(A));
        }

        restarted.repairAfter(StoreRepair.GRACE_PERIOD);
        assertThat(member.store.ignored()).isEmpty();
        assertThat(new Node("late").value(A)).isEqualTo("good");
    }

    @Test
    void a_repair_by_a_node_that_missed_a_write_does_not_undo_it() throws Exception {
        var ash = new Node("ash");
        var birch = new Node("birch");
        ash.put(A, "old");
        birch.stop();
        ash.put(A, "new");
        spore.delete(StoreKeys.of(A));

        var returned = new Node("birch");
        returned.repairAfter(StoreRepair.GRACE_PERIOD);
        assertThat(ash.value(A)).isEqualTo("new");
        ash.repairAfter(Duration.ZERO);
        assertThat(returned.value(A)).isEqualTo("new");
    }

    @Test
    void a_deleted_object_stays_deleted_after_the_record_of_its_deletion_is_purged() throws Exception {
        var ash = new Node("ash");
        var birch = new Node("birch");
        ash.put(A, "1");
        byte[] replay = raw(A);
        birch.stop();
        ash.store.remove(A, ash.version(A));
        ash.repairAfter(StoreRepair.DELETION_RETENTION.plusSeconds(1));
        assertThat(spore.get(StoreKeys.of(A))).as("within the replay window").isPresent();
        pass(LONG_AFTER);
        ash.repairAfter(Duration.ZERO);
        assertThat(spore.get(StoreKeys.of(A))).isEmpty();

        var returned = new Node("birch");
        returned.repairAfter(StoreRepair.GRACE_PERIOD);
        spore.put(StoreKeys.of(A), replay);
        for (Node node : List.of(ash, returned, new Node("late"))) {
            assertThat(node.value(A)).isEqualTo("absent");
            assertThat(node.store.ignored()).hasSize(1);
        }
    }

    @Test
    void an_operator_adopts_intact_values_that_a_restore_stored_late() throws Exception {
        var ash = new Node("ash");
        ash.put(A, "1");
        ash.stop();
        pass(LONG_AFTER);
        spore.put(StoreKeys.of(A), raw(A));
        spore.put(StoreKeys.of(B), new byte[] {1});

        var birch = new Node("birch");
        assertThat(birch.repair.adopt(true)).containsOnlyKeys(A.toString());
        assertThat(birch.value(A)).isEqualTo("absent");
        birch.repair.adopt(false);
        assertThat(birch.value(A)).isEqualTo("1");
        assertThat(birch.store.ignored()).containsOnlyKeys(StoreKeys.of(B));
    }

    @Test
    void objects_follow_the_changes_of_the_charter() throws Exception {
        var ash = new Node("ash");
        var cedar = new Node("cedar");
        spore.put(
                StoreKeys.of(A),
                ObjectRecord.of(cedar, A, 1, 0, Optional.of(Kind.CONFIG_MAP.newObject("default", "a")))
                        .seal(cedar.envelopes()));
        assertThat(ash.store.get(A)).isEmpty();
        long epoch = ash.store.cache().epoch();

        operators.add("cedar");
        ash.repairAfter(Duration.ZERO);
        assertThat(ash.store.get(A)).isPresent();
        assertThat(ash.store.cache().epoch()).as("watches start again").isGreaterThan(epoch);

        operators.remove("cedar");
        ash.repairAfter(Duration.ZERO);
        assertThat(new Node("late").store.get(A)).isPresent();
    }

    @Test
    void a_secret_is_encrypted_and_is_never_taken_for_absent() throws Exception {
        new Node("ash").put(SECRET, "hunter2");
        assertThat(new String(raw(SECRET), ISO_8859_1)).doesNotContain("hunter2");
        var member = new Node("member");
        assertThat(member.value(SECRET)).isEqualTo("absent");
        assertThat(code(() -> member.store.requireComplete(Kind.SECRET))).isEqualTo(403);

        keyReachable = false;
        var birch = new Node("birch");
        assertThat(code(() -> birch.store.requireComplete(Kind.SECRET))).isEqualTo(503);
        assertThat(code(() -> birch.put(SECRET, "overwritten"))).isEqualTo(409);
        keyReachable = true;
        birch.store.requireComplete(Kind.SECRET);
        assertThat(birch.value(SECRET)).isEqualTo("hunter2");
    }

    @Test
    void a_write_fails_with_its_reason_and_a_slow_or_full_store_still_deletes() {
        var ash = new Node("ash");
        ash.put(A, "1");
        spore.failure = CoordinationException.Kind.UNAVAILABLE;
        assertThat(code(() -> ash.put(A, "2"))).isEqualTo(503);
        spore.failure = CoordinationException.Kind.FULL;
        assertThat(code(() -> ash.put(A, "2"))).isEqualTo(507);
        assertThat(ash.value(A)).isEqualTo("1");
        spore.failure = CoordinationException.Kind.UNKNOWN;
        assertThatThrownBy(() -> ash.put(A, "2")).hasMessageContaining("may still take effect");
        assertThat(ash.value(A)).isEqualTo("2");
        spore.failure = null;
        spore.slow = true;
        maxBytes = ash.store.bytes();
        assertThat(code(() -> ash.put(B, "3"))).isEqualTo(507);
        ash.store.remove(A, ash.version(A));
        ash.put(B, "3");
    }

    @Test
    void the_local_copy_stays_small_and_complete() throws Exception {
        var ash = new Node("ash");
        ash.put(B, "kept");
        var random = new Random(1);
        byte[] noise = new byte[150_000];
        for (int i = 0; i < 20; i++) {
            random.nextBytes(noise);
            ash.put(A, Base64.getEncoder().encodeToString(noise));
            ash.store.flush();
        }
        assertThat(ash.log.next() - ash.log.first()).isLessThan(12);
        ash.stop();
        spore.delete(StoreKeys.of(A));
        spore.delete(StoreKeys.of(B));

        var restarted = new Node("ash");
        assertThat(restarted.value(A)).isEqualTo(Base64.getEncoder().encodeToString(noise));
        assertThat(restarted.value(B)).isEqualTo("kept");
    }

    @Test
    void removing_a_secret_whose_key_is_lost_makes_the_others_usable() throws Exception {
        var ash = new Node("ash");
        ash.put(SECRET, "lost");
        ash.stop();
        keyReachable = false;
        var birch = new Node("birch");
        spore.delete(StoreKeys.of(SECRET));
        birch.store.requireComplete(Kind.SECRET);
        assertThat(birch.store.wasDeleted(SECRET)).isFalse();
        assertThat(birch.store.ignored()).isEmpty();
    }
}
