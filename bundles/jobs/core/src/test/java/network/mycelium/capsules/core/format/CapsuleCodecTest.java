package network.mycelium.capsules.core.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.capsules.core.format.TestCapsules.ACTION;
import static network.mycelium.capsules.core.format.TestCapsules.SIGNATURES;
import static network.mycelium.capsules.core.format.TestCapsules.content;
import static network.mycelium.capsules.core.format.TestCapsules.job;
import static network.mycelium.capsules.core.format.TestCapsules.result;
import static network.mycelium.capsules.core.format.TestCapsules.sign;
import static network.mycelium.capsules.core.format.TestCapsules.signer;
import static network.mycelium.capsules.core.format.TestCapsules.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleBody;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.cose.CoseSign1;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CapsuleCodecTest {
    static final String RESOURCES = "/mycelium/capsules/v1/";

    /// The valid vectors, by name.
    static Map<String, Capsule> examples() {
        Capsule job = sign(1, job(ACTION));
        Capsule result = sign(2, result(job, "2818 words\n"), job);
        var image = new Action(
                "container",
                "",
                new Action.Image("example.org/plot@sha256:" + "ab".repeat(32)),
                List.of("größe"),
                Map.of(),
                Map.of(),
                Action.Limits.DEFAULT,
                "salt");
        var dependent = JobBody.builder(image)
                .each(Optional.of(content("clips")))
                .dependencies(Map.of("data", job.id()))
                .priority(-5)
                .deadline(Optional.of(TestCapsules.TIME.plusSeconds(60)))
                .nonce(Long.MIN_VALUE)
                .name("plot")
                .build();
        var trapped = new Outcome(
                -1, "out of fuel", Optional.of(content("o")), Optional.empty(), Optional.of(content("e")), 9);
        var chained = new Capsule.Header(
                TestCapsules.NETWORK, TestCapsules.TIME, List.of(job.id()), Optional.of(result.id()));
        Map<String, Capsule> all = new LinkedHashMap<>();
        all.put("job", job);
        all.put("result", result);
        all.put(
                "failed-result",
                CapsuleCodec.sign(
                        signer(2), chained, new ResultBody(job.id(), "", ACTION, trapped, ResultBody.Usage.NONE)));
        all.put("dependent-job", sign(1, dependent, job));
        all.put("version", sign(1, version("notes", "one")));
        all.put("merge", sign(1, version("notes", "two"), all.get("version"), result));
        return all;
    }

    /// The invalid vectors, by name. All but the first are correctly signed.
    static Map<String, byte[]> counterexamples() {
        Capsule job = examples().get("job");
        byte[] forged = job.encoded();
        forged[forged.length - 1] ^= 1;
        Map<String, Ipld> action = new HashMap<>(((Ipld.Fields) DagCbor.decode(BodyCodec.encode(ACTION))).values());
        action.put("extra", new Ipld.Int(1));
        var link = new Ipld.Link(job.id());
        Map<String, byte[]> all = new LinkedHashMap<>();
        all.put("wrong-signature", forged);
        all.put("float", with(job, "extra", new Ipld.Real(1.5)));
        all.put("unknown-field-in-action", with(job, "action", new Ipld.Fields(action)));
        all.put("repeated-parent", with(job, "parents", new Ipld.Items(List.of(link, link))));
        all.put("time-as-text", with(job, "time", new Ipld.Text("now")));
        return all;
    }

    /// Signs a body again after one field was replaced.
    private static byte[] with(Capsule capsule, String field, Ipld value) {
        Map<String, Ipld> fields = new HashMap<>(
                ((Ipld.Fields) DagCbor.decode(capsule.encoded()).at("body").orElseThrow()).values());
        fields.put(field, value);
        var body = new Ipld.Fields(fields);
        byte[] headers = CoseSign1.eddsaHeaders(signer(1).self().bytes());
        byte[] cose = CoseSign1.encode(headers, Optional.empty(), signer(1).signCose(headers, DagCbor.encode(body)));
        return DagCbor.encode(new Ipld.Fields(Map.of("body", body, "cose", new Ipld.Bytes(cose))));
    }

    @Test
    void every_kind_survives_encoding() throws Exception {
        for (Capsule capsule : examples().values()) {
            assertThat(CapsuleCodec.verify(capsule.encoded(), SIGNATURES))
                    .usingRecursiveComparison()
                    .isEqualTo(capsule);
        }
        assertThat(BodyCodec.decodeAction(BodyCodec.encode(ACTION))).isEqualTo(ACTION);
    }

    @Test
    void the_invalid_vectors_are_refused() {
        counterexamples()
                .forEach((name, bytes) -> assertThatThrownBy(() -> CapsuleCodec.verify(bytes, SIGNATURES), name)
                        .isInstanceOf(CapsuleException.class));
    }

    @Test
    void the_published_vectors_are_current() throws Exception {
        var text = new StringBuilder("""
                # Test vectors of capsule.cddl, one per line: verdict, name, CID, block in hexadecimal.
                # The Ed25519 seed of a result's signer is 32 bytes of 0x02. All other seeds are 32 bytes of 0x01.
                """);
        BiConsumer<String, byte[]> line = (label, block) -> text.append("%s %s %s\n"
                .formatted(label, CapsuleCodec.idOf(block), HexFormat.of().formatHex(block)));
        line.accept("action count", BodyCodec.encode(ACTION));
        examples().forEach((name, capsule) -> line.accept("valid " + name, capsule.encoded()));
        counterexamples().forEach((name, block) -> line.accept("invalid " + name, block));
        if (Boolean.getBoolean("vectors.record")) {
            Files.writeString(Path.of("src/main/resources" + RESOURCES + "vectors.txt"), text);
            return;
        }
        try (InputStream in = getClass().getResourceAsStream(RESOURCES + "vectors.txt")) {
            assertThat(new String(in.readAllBytes(), UTF_8)).isEqualTo(text.toString());
        }
    }

    @Test
    void a_later_release_can_add_fields_and_kinds() throws Exception {
        Capsule job = examples().get("job");
        assertThat(CapsuleCodec.verify(with(job, "extra", new Ipld.Int(1)), SIGNATURES)
                        .body())
                .isEqualTo(job.body());
        assertThat(CapsuleCodec.verify(with(job, "kind", new Ipld.Text("model")), SIGNATURES)
                        .body())
                .isEqualTo(new CapsuleBody.Unknown("model"));
    }

    @Test
    void an_oversized_capsule_is_neither_signed_nor_parsed() {
        var large = new Action(
                "wasm",
                "",
                ACTION.program(),
                List.of("x".repeat(Capsule.MAX_BYTES)),
                Map.of(),
                Map.of(),
                ACTION.limits(),
                "");
        assertThatThrownBy(() -> sign(1, job(large))).hasMessageContaining("the limit is 262144");
        assertThatThrownBy(() -> CapsuleCodec.verify(new byte[Capsule.MAX_BYTES + 1], SIGNATURES))
                .hasMessageContaining("the limit is 262144");
    }

    @Test
    void only_parents_are_links() {
        Capsule merge = examples().get("merge");
        assertThat(Links.of(new Block(merge.id(), merge.encoded()))).isEqualTo(merge.parents());
    }

    @Test
    @Tag("slow")
    void none_of_10_000_mutated_capsules_is_accepted() {
        List<Capsule> originals = List.copyOf(examples().values());
        var random = new Random(Seeds.first());
        for (int i = 0; i < 10_000; i++) {
            byte[] mutant = Mutations.of(originals.get(i % originals.size()).encoded(), random);
            assertThatThrownBy(() -> CapsuleCodec.verify(mutant, SIGNATURES), "mutation %d", i)
                    .isInstanceOf(CapsuleException.class);
        }
    }

    @Test
    void a_stored_block_decodes_to_the_same_capsule() {
        Capsule first = TestCapsules.sign(1, TestCapsules.job(TestCapsules.ACTION));
        for (Capsule capsule : List.of(first, TestCapsules.sign(2, TestCapsules.result(first, "words"), first))) {
            assertThat(CapsuleCodec.decodeStored(capsule.id(), capsule.encoded()))
                    .returns(capsule.signer(), Capsule::signer)
                    .returns(capsule.header(), Capsule::header)
                    .returns(capsule.body(), Capsule::body);
        }
    }
}
