package network.mycelium.identity.provider.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.NetworkIdentity.Deed;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkReadinessTest {
    @TempDir
    Path home;

    @Test
    void a_member_is_ready_when_it_took_its_place_and_a_node_of_no_network_at_once() throws Exception {
        var place = new NetworkReadiness(home);
        assertThat(place.isReady()).isTrue();
        Files.createDirectories(home.resolve("state/network"));
        Files.writeString(home.resolve("state/network/genesis"), "x");
        assertThat(place.isReady()).isFalse();
        assertThat(place.problem()).contains("has not loaded it", "`network leave`");
        place.taken = new NetworkReadiness.Loaded();
        assertThat(place.isReady()).isTrue();
    }

    @Test
    void what_forgets_a_network_needs_no_place_in_it() {
        var place = new NetworkReadiness(home);
        assertThat(place.isNeededBy("network", "members")).isTrue();
        assertThat(place.isNeededBy("network", "leave")).isFalse();
        assertThat(place.isNeededBy("p2p", "peers")).isFalse();
    }

    @Test
    void commands_are_on_the_audit_record_once_there_is_one() throws Exception {
        var place = new NetworkReadiness(home);
        place.note("bob", "key", "network:revoke eve", "done");
        List<Object> record = new ArrayList<>();
        place.identity = Fakes.of(NetworkIdentity.class, Map.of("note", Fakes.doing(record::addAll)));
        place.note("bob", "key", "network:revoke eve", "done");
        assertThat(record).containsExactly(new Deed("bob", "key", "command", "network:revoke eve", "done"));

        place.identity = Fakes.of(NetworkIdentity.class, Map.of("note", a -> {
            throw new IdentityException(IdentityException.Kind.STORAGE, "the disk is full");
        }));
        assertThatThrownBy(() -> place.note("bob", "key", "x", "done"))
                .isInstanceOf(IOException.class)
                .hasMessage("the disk is full");
    }

    @Test
    void a_member_is_not_told_that_it_belongs_to_no_network() throws Exception {
        var place = new NetworkReadiness(home);
        assertThat(place.whyMissing()).isEmpty();
        Files.createDirectories(home.resolve("state/network"));
        Files.writeString(home.resolve("state/network/genesis"), "x");
        assertThat(place.whyMissing()).hasValueSatisfying(why -> assertThat(why).contains("still starting"));
    }
}
