package network.mycelium.component.director;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mycelium.identity.Rendezvous;
import org.junit.jupiter.api.Test;

class RendezvousTest {
    /// By the first eight bytes of SHA-256 over `SUBJECT\nMEMBER` as a signed number, the highest first.
    @Test
    void the_order_is_the_one_that_members_of_earlier_releases_compute() {
        List<String> members = List.of("alder", "birch", "cedar", "elm", "oak");

        assertThat(Rendezvous.order("market", members)).containsExactly("oak", "alder", "elm", "birch", "cedar");
        assertThat(Rendezvous.order("capsules/elm", members)).containsExactly("elm", "alder", "cedar", "oak", "birch");
    }
}
