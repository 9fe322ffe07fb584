package network.mycelium.ipfs.replication.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigInteger;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import network.mycelium.ipfs.replication.list.Page;
import network.mycelium.ipfs.replication.list.Version;
import network.mycelium.ipfs.replication.wire.Answer.Outcome;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RpcCodecTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final PeerId PEER = PeerId.ofPublicKey(new byte[] {7});
    private static final Cid ROOT = Cid.parse(HEX.parseHex("01550000"));

    private static Request have(int page, long sequence) {
        return new Request.Have(Map.of(PEER, Map.of(page, new Version(sequence, 0))));
    }

    @Test
    void messages_have_the_same_bytes_as_in_earlier_releases() {
        assertThat(List.of(
                                new Request.Sum(0).toBytes(),
                                have(0, 1).toBytes(),
                                new Request.Tell(List.of()).toBytes(),
                                new Request.Keep(List.of(ROOT)).toBytes(),
                                new Request.Leave(List.of(ROOT)).toBytes(),
                                new Request.Challenge(ROOT, ROOT, new byte[Request.NONCE]).toBytes(),
                                Answer.NOTHING.toBytes(),
                                Answer.sums(Map.of(PEER, 0L)).toBytes(),
                                Answer.pages(List.of(new byte[] {1})).toBytes(),
                                Answer.outcomes(List.of(Outcome.DONE, Outcome.DENIED))
                                        .toBytes(),
                                Answer.proof(new byte[] {1}).toBytes())
                        .stream()
                        .map(HEX::formatHex))
                .containsExactly(
                        "0a020800",
                        "120f0a0d0a030001071206080010011800",
                        "1a00",
                        "22060a0401550000",
                        "2a060a0401550000",
                        "321e0a04015500001204015500001a10" + "00".repeat(16),
                        "",
                        "0a0708001203000107",
                        "12030a0101",
                        "1a020004",
                        "220101");
    }

    /// No kind, two kinds, an owner without an ID, an owner twice, a page twice, an empty root, an empty challenge,
    /// and a challenge without CIDs.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0a001a00",
                "12020a00",
                "120e0a050a030001070a050a03000107",
                "120b0a090a0300010712001200",
                "22020a00",
                "3200",
                "32121a1000000000000000000000000000000000"
            })
    void an_incomplete_or_ambiguous_request_is_rejected(String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> Request.parse(HEX.parseHex(message)));
    }

    /// A sum without an owner, an owner twice, and an unknown outcome.
    @ParameterizedTest
    @ValueSource(strings = {"0a00", "0a0512030001070a051203000107", "1a0105"})
    void an_invalid_response_is_rejected(String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> Answer.parse(HEX.parseHex(message)));
    }

    @Test
    void messages_are_accepted_up_to_their_limits() {
        for (int excess : new int[] {0, 1}) {
            Map<PeerId, Long> sums = new HashMap<>();
            Map<PeerId, Map<Integer, Version>> owners = new HashMap<>();
            for (int i = 0; i < Request.MAX_OWNERS + excess; i++) {
                PeerId owner = PeerId.ofPublicKey(BigInteger.valueOf(i).toByteArray());
                sums.put(owner, 1L);
                owners.put(owner, Map.of());
            }
            int roots = Request.MAX_ROOTS + excess;
            for (Request request : List.of(
                    new Request.Have(owners),
                    new Request.Keep(Collections.nCopies(roots, ROOT)),
                    have(Page.SPACE + excess, 1),
                    have(0, Page.MAX_SEQUENCE + excess))) {
                assertAccepted(excess == 0, () -> Request.parse(request.toBytes()));
            }
            for (Answer answer :
                    List.of(Answer.sums(sums), Answer.outcomes(Collections.nCopies(roots, Outcome.DONE)))) {
                assertAccepted(excess == 0, () -> Answer.parse(answer.toBytes()));
            }
        }
    }

    private static void assertAccepted(boolean accepted, Supplier<Object> parse) {
        if (accepted) {
            assertThat(parse.get()).isNotNull();
        } else {
            assertThatIllegalArgumentException().isThrownBy(parse::get);
        }
    }
}
