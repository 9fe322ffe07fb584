package network.mycelium.ipfs.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Optional;
import network.mycelium.component.state.DrainParticipant.Remaining;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.replication.PinStatus;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Multicodec;
import org.junit.jupiter.api.Test;

class SoleReplicasTest {
    private static final PeerId OAK = PeerId.parse("12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA");
    private static final PeerId ELM = PeerId.parse("12D3KooWBtg3aaRMjxwedh83aGiUkwSxDwUZkzuJcfaqUmo7R3pq");

    private static PinStatus pin(String text, boolean canGrow, PeerId... holders) {
        return new PinStatus(
                Block.of(Multicodec.RAW, text.getBytes(UTF_8)).cid(),
                StorageClass.STANDARD,
                1,
                List.of(OAK),
                List.of(holders),
                3,
                PinStatus.State.DEGRADED,
                text,
                Optional.empty(),
                canGrow);
    }

    @Test
    void a_drain_waits_for_what_others_can_fetch_and_names_what_they_cannot() {
        List<PinStatus> pins = List.of(
                pin("safe", true, OAK, ELM),
                pin("theirs", true, ELM),
                pin("lost", true),
                pin("fetching", true, OAK),
                pin("stuck", false, OAK),
                pin("stuck too", false, OAK));

        assertThat(SoleReplicas.of(OAK, pins).remaining())
                .extracting(Remaining::blocked, one -> one.detail().replaceFirst(".*stores ", ""))
                .containsExactly(tuple(false, "(fetching)"), tuple(true, "(stuck), and 1 more; see `ipfs replicas`"));
        assertThat(SoleReplicas.of(OAK, pins.subList(0, 3)).remaining()).isEmpty();
    }

    @Test
    void a_pin_that_nobody_reachable_stores_is_named_for_its_owner() {
        PinStatus lost = pin("lost", true);
        assertThat(SoleReplicas.of(OAK, List.of(lost)).lines())
                .singleElement()
                .asString()
                .contains(lost.root().toString());
        assertThat(SoleReplicas.of(ELM, List.of(lost)).lines()).isEmpty();
    }
}
