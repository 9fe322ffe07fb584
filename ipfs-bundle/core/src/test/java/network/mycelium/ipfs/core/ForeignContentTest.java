package network.mycelium.ipfs.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import network.mycelium.ipfs.core.bitswap.Payload;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.core.unixfs.UnixFs;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Content that other implementations write, and this one does not by default.
class ForeignContentTest {
    private static final HexFormat HEX = HexFormat.of();

    /// The CIDs are those of Kubo's `block put` for the bytes `abc`.
    @ParameterizedTest
    @CsvSource({
        "blake2b-256, -1, bafk2bzacec653aj4mnbds4rrohxt73uyk6nzjfsohoy4wpscojrmrqdi2urrs",
        "blake2b-512, -1, bafk4bzacic5ibjj7taoe2dlke6l3nhys63uuyijpcrufvrfxjmjlw36376rnc7m"
                + "hyu4svk3zfxbffvo6iuz4zfiy2ofkrw7rsjnlsi4g5xkabgjd",
        "blake2s-256, -1, bafk6bzacebiiyxumgj6bjyxbu4v2gtxliuxtormlecpnmorjjwmzwtegm5mye",
        "blake3, -1, bafkr4ideg6z2yocgkez77nr3outtvdnvjdcvqrs5phnqh7jvtrwnlpm5qu",
        "blake3, 40, bafkr4kdeg6z2yocgkez77nr3outtvdnvjdcvqrs5phnqh7jvtrwnlpm5qup3eufoooj7lua",
        "keccak-256, -1, bafkrwicoansxv2sfvfh4pvd3vatmrvthydi6nyz2msqdn3ce6wh2cllmiu",
        "keccak-512, -1, bafkr2qaylb64f2qqnonbky7dfmzreqq4ufsmp4pqppesfkoihv345i5b4ximngiq"
                + "ooicknznyffmszbgfe3zkqgbpyvglmm5o6vfcgu5ac5zm",
        "shake-256, -1, bafkrsqcigntgae3avb3ry2ddbagmieknrw2ekmhy6hq64t4u5i36pc2xhhk2cw7pd"
                + "bvfhbwhk5cmaut6d6vj7bzg4rrkcksp5mdl3cab45i6i",
        "dbl-sha2-256, -1, bafkvmicprnbmelotoknvdg5g62gs3j6mlmwwa3if3lwvvvisrtad43ddla"
    })
    void blocks_of_every_hash_that_kubo_accepts_are_verified(String name, int length, String text) {
        Cid cid = Cid.parse(text);
        byte[] data = "abc".getBytes(UTF_8);
        assertThat(Hashes.digest(Hashes.code(name).orElseThrow(), data, length < 0 ? Hashes.DEFAULT_LENGTH : length))
                .isEqualTo(cid.hash());
        assertThat(new Block(cid, data).isGenuine()).isTrue();
        assertThat(new Block(cid, "abd".getBytes(UTF_8)).isGenuine()).isFalse();
        assertThat(Payload.of(new Block(cid, data)).block().cid()).isEqualTo(cid);
    }

    @ParameterizedTest
    @CsvSource({
        "a2616201616102, a2616102616201",
        "a16161fa3fc00000, a16161fb3ff8000000000000",
        "f93c00, fb3ff0000000000000",
        "1b0000000000000001, 01",
        "780161, 6161",
        "fb8000000000000000, fb0000000000000000"
    })
    void loose_dag_cbor_is_read_and_written_in_its_canonical_form(String loose, String canonical) {
        byte[] bytes = HEX.parseHex(loose);
        assertThat(HEX.formatHex(DagCbor.encode(DagCbor.decodeLoose(bytes)))).isEqualTo(canonical);
        assertThat(Links.of(Block.of(Multicodec.DAG_CBOR, bytes))).isEmpty();
        assertThatThrownBy(() -> DagCbor.decode(bytes)).hasMessageContaining("Invalid dag-cbor");
    }

    @Test
    void a_duplicate_key_is_refused_since_it_could_hide_a_link() {
        assertThatThrownBy(() -> DagCbor.decodeLoose(HEX.parseHex("a3616101616201616102")))
                .hasMessageContaining("duplicated");
    }

    @Test
    void any_bytes_survive_as_a_name() {
        var random = new Random(Seeds.first());
        byte[] alphabet = HEX.parseHex("25412f80a0a9b2bdbfc3e9edeff09f");
        for (int i = 0; i < 5_000; i++) {
            byte[] bytes = new byte[random.nextInt(9)];
            for (int at = 0; at < bytes.length; at++) {
                bytes[at] = alphabet[random.nextInt(alphabet.length)];
            }
            String name = NameBytes.decode(bytes);
            assertThat(NameBytes.encode(name)).isEqualTo(bytes);
            assertThat(NameBytes.fromUrl(NameBytes.toUrl(name))).isEqualTo(name);
        }
        assertThat(NameBytes.display(NameBytes.fromUrl("caf%E9 %C3%A9+%2"))).isEqualTo("caf\ufffd é+%2");
    }

    @Test
    void packed_block_sizes_are_read() {
        assertThat(UnixFs.decode(HEX.parseHex("0802220305ac02")).sizes()).containsExactly(5L, 300L);
    }

    @Test
    void a_file_whose_parts_have_names_is_refused() {
        Cid leaf = Block.of(Multicodec.RAW, new byte[1]).cid();
        var node = new DagPb(List.of(DagPb.Link.of(leaf, "part", 1)), Optional.of(HEX.parseHex("080218012001")));
        Block file = Block.of(Multicodec.DAG_PB, node.encode());
        assertThatThrownBy(() -> new UnixFsReader(cid -> file).stat(file.cid())).hasMessageContaining("has a name");
    }
}
