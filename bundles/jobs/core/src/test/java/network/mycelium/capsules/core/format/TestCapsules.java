package network.mycelium.capsules.core.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleBody;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.VersionBody;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.libp2p.provider.NodeEnvelopes;

/// Signers with fixed keys, and capsules with fixed fields.
public final class TestCapsules {
    public static final String NETWORK = "11".repeat(32);
    public static final Instant TIME = Instant.parse("2026-01-01T00:00:00Z");
    public static final SignatureCheck SIGNATURES = signer(0)::verify;
    public static final Action ACTION = new Action(
            "wasm",
            "wasi-1",
            new Action.Executable(content("program")),
            List.of("/in/books"),
            Map.of("LANG", "C"),
            Map.of("books", content("books")),
            new Action.Limits(64 << 20, 1_000_000_000, 1 << 20, 0, 0),
            "");

    private TestCapsules() {}

    /// The signer whose seed is 32 times this byte.
    public static Envelopes signer(int number) {
        byte[] seed = new byte[32];
        Arrays.fill(seed, (byte) number);
        return new NodeEnvelopes(new NodeKey(seed));
    }

    /// The CID of a small file with this text.
    public static Cid content(String text) {
        return Cid.of(Multicodec.RAW, Multihash.digest(Multicodec.SHA2_256, text.getBytes(UTF_8)));
    }

    public static Capsule sign(int signer, CapsuleBody body, Capsule... parents) {
        return sign(signer, NETWORK, body, parents);
    }

    public static Capsule sign(int signer, String network, CapsuleBody body, Capsule... parents) {
        List<Cid> ids = Stream.of(parents).map(Capsule::id).toList();
        return CapsuleCodec.sign(signer(signer), new Capsule.Header(network, TIME, ids, Optional.empty()), body);
    }

    public static JobBody job(Action action) {
        return JobBody.builder(action)
                .verify(3)
                .nonce(7)
                .name("count.wasm")
                .inputNames(Map.of("books", "books/"))
                .build();
    }

    public static ResultBody result(Capsule job, String stdout) {
        var outcome = new Outcome(0, "", Optional.empty(), Optional.of(content(stdout)), Optional.empty(), 12_345);
        Action action = job.body(JobBody.class).orElseThrow().action();
        return new ResultBody(job.id(), "", action, outcome, new ResultBody.Usage(20, 1 << 20, 0));
    }

    public static VersionBody version(String name, String text) {
        return new VersionBody(name, content(text), "update", "ada", VersionBody.Status.ACTIVE, "");
    }
}
