package network.mycelium.ipfs.core.ipld;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.Ipld.Fields;
import network.mycelium.ipfs.core.ipld.Ipld.Items;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import org.junit.jupiter.api.Test;

class LinksTest {
    private final Cid one = Block.of(Multicodec.RAW, "one".getBytes(UTF_8)).cid();
    private final Cid two = Block.of(Multicodec.RAW, "two".getBytes(UTF_8)).cid();

    @Test
    void links_are_found_in_every_format_as_often_as_they_stand() {
        Ipld value = new Fields(Map.of(
                "a", new Items(List.of(new Ipld.Link(one), new Ipld.Link(two), new Ipld.Link(one))),
                "b", new Ipld.Text("not a link")));
        assertThat(Links.of(Block.of(Multicodec.DAG_CBOR, DagCbor.encode(value))))
                .containsExactly(one, two, one);
        assertThat(Links.of(Block.of(Multicodec.DAG_JSON, DagJson.encode(value))))
                .containsExactly(one, two, one);
        var node = new DagPb(List.of(DagPb.Link.of(two, "x", 3), DagPb.Link.of(one, "y", 3)), Optional.empty());
        assertThat(Links.of(Block.of(Multicodec.DAG_PB, node.encode()))).containsExactly(two, one);
        assertThat(Links.of(Block.of(Multicodec.RAW, DagCbor.encode(value)))).isEmpty();
    }

    @Test
    void a_block_that_is_not_what_its_name_says_is_refused() {
        assertThatThrownBy(() -> Links.of(Block.of(Multicodec.DAG_CBOR, new byte[] {(byte) 0xff})))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
