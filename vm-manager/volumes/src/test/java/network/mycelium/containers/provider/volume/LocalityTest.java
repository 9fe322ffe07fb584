package network.mycelium.containers.provider.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.ipfs.ContentCopies.Whereabouts;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import org.junit.jupiter.api.Test;

/// Who has four fifths of the bytes that a deployment reads is near them.
class LocalityTest {
    private static final Cid LARGE = Cid.parse("bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku");
    private static final Cid SMALL = Cid.parse("QmUNLLsPACCz1vLxQVkXqqLX5R1X345qqfHbsf67hvA3Nn");
    private static final PeerId OAK = PeerId.ofPublicKey(new byte[36]);
    private static final PeerId ELM = PeerId.ofPublicKey(new byte[35]);
    private static final Deployment READS =
            Document.parse("""
            {"name": "job", "image": "a", "volumes": [
             {"kind": "network", "source": "%s", "target": "/large", "readOnly": true},
             {"kind": "network", "source": "%s", "target": "/small", "readOnly": true},
             {"kind": "network", "source": "results", "target": "/results"}]}""".formatted(LARGE, SMALL)).deployment();

    private static List<String> near(long large, long small) {
        var where = Map.of(LARGE, new Whereabouts(large, List.of(OAK)), SMALL, new Whereabouts(small, List.of(ELM)));
        return Locality.near(READS, where::get);
    }

    @Test
    void bytes_count_and_not_volumes() {
        assertThat(near(80, 20)).containsExactly(OAK.toString());
        assertThat(near(79, 21)).isEmpty();
        assertThat(near(1, 99)).containsExactly(ELM.toString());
    }

    @Test
    void nobody_is_near_what_nobody_has() {
        assertThat(Locality.near(READS, cid -> new Whereabouts(0, List.of()))).isEmpty();
    }
}
