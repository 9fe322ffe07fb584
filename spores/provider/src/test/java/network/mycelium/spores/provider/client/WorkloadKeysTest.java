package network.mycelium.spores.provider.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.Election;
import network.mycelium.spores.core.store.Expiry;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.provider.access.Standing;
import network.mycelium.spores.provider.client.Request.Submit;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class WorkloadKeysTest {
    private static final long SESSION = 1;
    private static final byte[] KEY = {1};
    private static final byte[] FORMER_KEY = {2};
    private static final byte[] VALUE = new byte[1];

    private final Store store = new Store(Store.Limits.DEFAULT);
    private long number;

    WorkloadKeysTest() {
        store.apply(new Open(60_000));
    }

    private boolean permits(Access access, Standing standing, Transaction transaction) {
        var request = new Submit(new Commit(SESSION, number + 1, 1, transaction));
        Admission admission = Admission.of(
                request,
                "ash",
                List.of(PeerId.ofPublicKey(KEY), PeerId.ofPublicKey(FORMER_KEY)),
                access,
                false,
                instance -> instance.equals("db.shop") ? standing : Standing.UNDEPLOYED);
        return admission.refusal(store, request).isEmpty();
    }

    private void apply(Transaction transaction) {
        store.apply(new Commit(SESSION, ++number, 1, transaction));
    }

    private static Transaction act(String act, String key) {
        return switch (act) {
            case "put" -> Transaction.of(new Put(key, VALUE, false));
            case "put otherwise" -> Transaction.when(new Unchanged("a", 7)).otherwise(new Put(key, VALUE, false));
            case "create" -> Transaction.when(new Unchanged(key, 0)).then(new Put(key, VALUE, false));
            case "replace" -> Transaction.when(new Unchanged(key, 0)).otherwise(new Put(key, VALUE, false));
            case "bind" -> Transaction.of(new Put(key, VALUE, true));
            case "expire" -> Transaction.of(Expiry.of(key, Instant.EPOCH));
            case "delete" -> Transaction.of(new Delete(Range.of(key)));
            case "delete prefix" -> Transaction.of(new Delete(Range.prefix(key)));
            case "lock" -> new Election(key).join(SESSION, VALUE);
            case "unlock" -> new Election(key).leave(SESSION, 1);
            default -> throw new IllegalArgumentException(act);
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # act         | key                                  | selected | excluded | undeployed
            put           | containers/jobs/db.shop/1a           | true  | false | true
            put otherwise | containers/jobs/db.shop/1a           | true  | false | true
            expire        | containers/jobs/db.shop/1a           | true  | false | true
            bind          | containers/jobs/db.shop/1a           | false | false | false
            delete        | containers/jobs/db.shop/1a           | false | false | false
            delete prefix | containers/jobs/                     | false | false | false
            delete prefix | co                                   | false | false | false
            put           | containers/volumes/db.shop_data      | true  | false | false
            expire        | containers/volumes/db.shop_data      | false | false | false
            bind          | containers/volumes/db.shop_data      | false | false | false
            delete        | containers/volumes/db.shop_data      | false | false | false
            lock          | containers/volume-locks/db.shop_data | true  | false | false
            unlock        | containers/volume-locks/db.shop_data | true  | true  | true
            put           | containers/volume-locks/db.shop_data | false | false | false
            put           | containers/replicated/db.shop_data   | true  | false | true
            expire        | containers/replicated/db.shop_data   | false | false | false
            delete        | containers/replicated/db.shop_data   | false | false | false
            put           | containers/snapshots/db.shop_data/a  | true  | true  | true
            bind          | containers/snapshots/db.shop_data/a  | false | false | false
            expire        | containers/snapshots/db.shop_data/a  | false | false | false
            delete prefix | containers/snapshots/                | false | false | false
            put           | kubernetes/pods/default/db.shop      | false | false | false
            delete        | kubernetes/pods/default/db.shop      | false | false | false
            lock          | kubernetes-signer/workloads          | false | false | false
            lock          | spores/restart                       | false | false | false
            lock          | spores/restarts                      | true  | true  | true
            put           | spores/restart-notes                 | true  | true  | true
            put           | containers/mine                      | true  | true  | true
            delete prefix | app/                                 | true  | true  | true
            """)
    void a_member_writes_only_the_records_of_what_it_may_run(
            String act, String key, boolean selected, boolean excluded, boolean undeployed) {
        Transaction transaction = act(act, key);

        assertThat(Stream.of(Standing.values()).map(standing -> permits(Access.STANDARD, standing, transaction)))
                .containsExactly(selected, excluded, undeployed);
        assertThat(permits(Access.FULL, Standing.EXCLUDED, transaction)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, true", "3, false"})
    void only_its_signer_and_operators_change_the_entry_of_a_snapshot(byte signer, boolean isOwn) {
        String key = "containers/snapshots/db.shop_data/a";
        byte[] envelope = new ProtoWriter().bytes(1, new byte[] {signer}).toBytes();
        apply(Transaction.of(new Put(key, envelope, false)));

        for (String act : List.of("delete", "put", "replace")) {
            assertThat(permits(Access.STANDARD, Standing.SELECTED, act(act, key)))
                    .as(act)
                    .isEqualTo(isOwn);
            assertThat(permits(Access.FULL, Standing.EXCLUDED, act(act, key))).isTrue();
        }
        assertThat(permits(Access.STANDARD, Standing.EXCLUDED, act("create", key)))
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCLUDED", "UNDEPLOYED"})
    void the_holder_of_a_network_volume_saves_it_after_the_placement_has_dropped_it(Standing standing) {
        apply(act("lock", "containers/volume-locks/db.shop_data"));

        assertThat(permits(Access.STANDARD, standing, act("put", "containers/volumes/db.shop_data")))
                .isTrue();
        assertThat(permits(Access.STANDARD, standing, act("put", "containers/volumes/db.shop_logs")))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "containers/replicated/db.shop_data, ash, true",
        "containers/replicated/db.shop_data, ashes, false",
        "containers/jobs/db.shop/1a, ash, true",
        "containers/jobs/db.shop/1a, ashes, false"
    })
    void a_node_that_a_record_names_writes_it_after_the_placement_has_dropped_it(String key, String copy, boolean may) {
        apply(Transaction.of(Put.text(key, "{\"members\":[\"%s\"]}".formatted(copy))));

        assertThat(permits(Access.STANDARD, Standing.EXCLUDED, act("put", key))).isEqualTo(may);
    }
}
