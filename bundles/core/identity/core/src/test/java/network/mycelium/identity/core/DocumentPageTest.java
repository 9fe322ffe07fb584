package network.mycelium.identity.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.core.document.Item;
import network.mycelium.identity.core.document.Signature;
import network.mycelium.identity.core.document.Signed;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.member.Rotation;
import network.mycelium.identity.core.signer.NextCharter;
import network.mycelium.identity.core.store.DocumentStore;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.core.wire.SigningInput;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.schemas.VectorPage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A network of three operators, of whom one leaves, and a member of it, as on the page.
class DocumentPageTest {
    private static final long NOW = 1_000;
    private static final long YEAR_2100 = 4_102_444_800_000L;

    private final Document<Genesis> genesis = Stubs.genesis(2, 2, List.of(key(1), key(2), key(3)), List.of());
    private final DocumentStore store = new DocumentStore(genesis, Vectors.CHECK);

    private static NodeKey node(int number) {
        return new NodeKey(ByteBuffer.allocate(NodeKey.SEED_SIZE).putInt(number).array());
    }

    private static Key key(int number) {
        return Key.of(node(number).publicKey().message());
    }

    private static Signed sign(SigningInput domain, byte[] document, int... keys) {
        byte[] input = domain.over(Hash.sha256(document));
        return Signed.of(
                document,
                Arrays.stream(keys)
                        .mapToObj(n -> new Signature(key(n), node(n).sign(input)))
                        .toList());
    }

    private byte[] offered(Item item) {
        store.offer(item.toBytes(), Sender.DISK, NOW);
        return item.toBytes();
    }

    private byte[] said(StatementDocument statement, int... keys) {
        return offered(new Item.OfStatement(sign(SigningInput.STATEMENT, statement.toBytes(), keys)));
    }

    @Test
    void the_page_has_these_bytes_and_they_make_a_member() throws Exception {
        Map<String, byte[]> all = new TreeMap<>();
        String id = key(4).peer();
        all.put("genesis", genesis.bytes());
        all.put("network", genesis.hash().bytes());
        all.put("first-charter", genesis.content().charter().bytes());
        byte[] next = NextCharter.after(store, 1, NOW).remove("op2").charter().bytes();
        all.put("next-charter", next);
        all.put("signing-input", SigningInput.CHARTER.over(Hash.sha256(next)));
        all.put("charter", offered(new Item.OfCharter(sign(SigningInput.CHARTER, next, 1, 2))));

        var tip = store.holding().tip();
        StatementDocument certificate = Stubs.member(genesis, tip, id, 1, Stubs.certificate(1, key(4)));
        all.put("certificate-body", certificate.body());
        all.put("certificate-statement", certificate.toBytes());
        all.put("certificate", said(certificate, 2));
        StatementDocument renewal = Stubs.renewal(genesis, tip, id, 1, 1, YEAR_2100);
        all.put("renewal-body", renewal.body());
        all.put("renewal", said(renewal, 1));
        byte[] rotation = new Rotation(genesis.hash(), id, 1, key(4), key(5)).toBytes();
        all.put("rotation-document", rotation);
        all.put("rotation", offered(new Item.OfRotation(sign(SigningInput.ROTATION, rotation, 4, 5))));

        assertThat(tip.hash()).isEqualTo(Hash.sha256(next));
        assertThat(store.holding().members()).singleElement().satisfies(member -> {
            assertThat(member.id()).isEqualTo(id);
            assertThat(member.key()).contains(key(5));
        });
        VectorPage.check("documents.md", all);
    }

    private static String python(Path page) throws Exception {
        Process reader = new ProcessBuilder("python3", "src/test/python/verify_page.py", page.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(reader.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return reader.waitFor() + " " + said.strip();
    }

    /// It shares no code with this one, and was written from the page.
    @Test
    void a_reader_in_another_language_comes_to_the_same(@TempDir Path folder) throws Exception {
        assumeTrue(isThere("python3"), "python3 is not installed");
        Path page = VectorPage.file("documents.md");
        assertThat(python(page))
                .isEqualTo("0 %s is a member, by the key of %s".formatted(key(4).peer(), key(5).peer()));

        String text = Files.readString(page);
        // The last signature's last bytes.
        int end = text.lastIndexOf("\n```");
        Path other =
                Files.writeString(folder.resolve("page.md"), text.substring(0, end - 2) + "00" + text.substring(end));
        assertThat(python(other)).isEqualTo("1 It is not so that a signature is good");
    }

    private static boolean isThere(String program) {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }
}
