package network.mycelium.ipfs.replication.ipns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IpnsRecordsTest {
    private static final IpnsKey KEY = SimulatedRecords.key("site");

    private final SimulatedRecords a = new SimulatedRecords(IpnsRecords.MAX_BYTES);
    private final SimulatedRecords b = new SimulatedRecords(IpnsRecords.MAX_BYTES);

    @Test
    void a_stale_node_that_renews_its_record_does_not_roll_the_name_back() throws IOException {
        a.publish("site", "one");
        b.pull(a);
        b.publish("site", "two");
        assertThat(a.records.renew(KEY)).isFalse();
        a.now = a.now.plus(Duration.ofMinutes(90));
        assertThat(a.records.renew(KEY)).isTrue();
        b.pull(a);
        assertThat(b.resolve("site")).contains("two");

        b.now = b.now.plus(Duration.ofHours(3));
        b.restart();
        b.pull(a);
        assertThat(b.resolve("site"))
                .as("the expired record still bars the older one")
                .isEmpty();
        assertThat(b.records.renew(KEY)).isTrue();
        assertThat(b.resolve("site")).contains("two");
    }

    @Test
    void a_record_of_another_key_is_refused() {
        IpnsRecord foreign = b.publish("other", "x");
        assertThatThrownBy(() -> a.records.offer(Map.of(KEY.name(), foreign))).hasMessageContaining("not signed by");
        assertThat(a.records.count()).isZero();
    }

    @Test
    void a_full_store_updates_its_names_and_gives_the_space_of_expired_ones_away() {
        var small = new SimulatedRecords(2L * a.publish("one", "1").size());
        small.publish("one", "1");
        small.publish("two", "2");
        assertThatThrownBy(() -> small.publish("three", "3")).hasMessageContaining("are limited to");
        small.publish("one", "longer");
        assertThat(small.resolve("one")).contains("longer");
        small.now = small.now.plus(Duration.ofHours(3));
        small.publish("three", "3");
        assertThat(small.resolve("three")).contains("3");
    }

    @Test
    void the_log_is_compacted() throws IOException {
        LoggedMap map = a.open();
        map.put("kept", new byte[] {1});
        for (int i = 0; i < 100; i++) {
            map.put("changed", new byte[10_000 + i]);
        }
        assertThat(a.disk.size()).isLessThan(40);
        assertThat(a.open().all()).containsOnlyKeys("kept", "changed");
        assertThat(a.open().get("changed").orElseThrow()).hasSize(10_099);
    }

    @Test
    void a_removed_or_replaced_key_can_be_restored() throws IOException {
        var keys = new IpnsKeys(a.open(), new SecureRandom());
        keys.add("site", KEY);
        keys.add("blog", SimulatedRecords.key("blog"));
        assertThatThrownBy(() -> keys.rename("blog", "site", false)).hasMessageContaining("already exists");
        assertThat(keys.rename("blog", "site", true)).isTrue();
        String kept = keys.remove("site").orElseThrow();

        var restarted = new IpnsKeys(a.open(), new SecureRandom());
        assertThat(restarted.list(false)).containsOnlyKeys("self");
        assertThatThrownBy(() -> restarted.signer(kept)).hasMessageContaining("was removed");
        restarted.rename("removed/" + KEY.name(), "site", false);
        assertThat(restarted.signer(KEY.name().toString()).name()).isEqualTo(KEY.name());
        assertThat(restarted.remove(kept)).isEmpty();
        assertThat(restarted.list(true)).isEmpty();
    }
}
