package network.mycelium.component.director.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateCopy;
import network.mycelium.schemas.Schema;
import org.junit.jupiter.api.Test;

/// Inventories on the wire, and what a ledger makes of them.
class StateLedgerTest {
    private static final String KEY = "containers/db";
    private static final Binding FIRST = new Binding(
            KEY, 2, 1, 7, 3, Members.id(1), List.of(Members.id(3)), Members.id(2), Start.EXISTING, true, true);
    private static final StateCopy COPY =
            new StateCopy(KEY, "volume", "db_data", 5, 10, Instant.ofEpochMilli(9), StateCopy.Use.PRIMARY);

    private static Inventory inventory(long version, Binding binding) {
        return new Inventory(Members.id(1), "oak", version, List.of(binding), Map.of("holder", List.of(COPY)));
    }

    @Test
    void an_inventory_is_read_as_it_was_written() {
        assertThat(Schema.of("mycelium/component/v1/inventory.proto").objections())
                .isEmpty();
        assertThat(Inventory.parse(inventory(4, FIRST).toBytes())).isEqualTo(inventory(4, FIRST));
        assertThatThrownBy(() -> Inventory.parse(new byte[0])).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_node_restored_from_a_backup_learns_that_it_passed_its_data_on() throws IOException {
        var ledger = new StateLedger(Members.id(1), List.of(inventory(4, FIRST)), one -> {});
        ledger.merge(inventory(9, FIRST.ownedBy(Members.id(2), 7)));
        assertThat(ledger.own().version()).isEqualTo(10);
        assertThat(ledger.view().role(Members.id(1), COPY, Optional.empty())).isEqualTo(InstanceStates.Role.STALE);
    }

    @Test
    void a_node_with_a_new_key_still_owns_its_data() {
        var ledger = new StateLedger(Members.id(5), List.of(inventory(4, FIRST)), one -> {});
        ledger.rename(Map.of(Members.id(1), Members.id(5)));
        assertThat(ledger.view().recorded(KEY)).extracting(Binding::owner).containsExactly(Members.id(5));
        assertThat(ledger.own().allCopies()).containsExactly(COPY);
    }

    @Test
    void what_cannot_be_stored_does_not_take_effect() {
        var ledger = new StateLedger(Members.id(2), List.of(), one -> {
            throw new IOException("the disk is full");
        });
        assertThatThrownBy(() -> ledger.merge(inventory(1, FIRST))).isInstanceOf(IOException.class);
        assertThat(ledger.view().recorded(KEY)).isEmpty();
    }
}
