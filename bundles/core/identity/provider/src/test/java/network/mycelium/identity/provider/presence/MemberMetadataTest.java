package network.mycelium.identity.provider.presence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import network.mycelium.identity.Presence;
import network.mycelium.identity.core.swim.message.Codec;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.libp2p.Multiaddr;
import org.junit.jupiter.api.Test;

class MemberMetadataTest {
    private static final Multiaddr ADDRESS = Multiaddr.parse("/ip4/127.0.0.1/tcp/4001");

    @Test
    void what_a_member_tells_is_read_and_what_makes_no_sense_is_nothing() {
        MemberMetadata read =
                MemberMetadata.parse(new MemberMetadata(Collections.nCopies(40, ADDRESS), new byte[] {1, 2}).toBytes());
        assertThat(read.addresses()).hasSize(16).containsOnly(ADDRESS);
        assertThat(read.report()).containsExactly(1, 2);
        assertThat(MemberMetadata.parse(new byte[] {1, 2, 3}).report()).isEmpty();
        var large = new MemberMetadata(List.of(ADDRESS), new byte[Presence.MAX_REPORT + 1]);
        assertThat(MemberMetadata.parse(large.toBytes()).report()).isEmpty();
        assertThat(MemberMetadata.parse(large.toBytes()).addresses()).containsExactly(ADDRESS);
    }

    @Test
    void clock_and_head_go_with_a_sign_of_life_and_leave_it_as_it_is() {
        byte[] beat = Codec.encode(new Message.Beat(77));
        byte[] both = new Piggyback(1234, new byte[] {9}).after(beat);
        assertThat(Codec.decode(both)).isEqualTo(new Message.Beat(77));
        assertThat(Piggyback.parse(both).clock()).isEqualTo(1234);
        assertThat(Piggyback.parse(both).head()).containsExactly(9);
        assertThat(Piggyback.parse(beat).clock()).isZero();
        byte[] large = new Piggyback(1, new byte[Piggyback.MAX_HEAD + 1]).after(beat);
        assertThat(Piggyback.parse(large).head()).isEmpty();
    }
}
