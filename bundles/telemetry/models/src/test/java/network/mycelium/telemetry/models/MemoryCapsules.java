package network.mycelium.telemetry.models;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleBody;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Lineage;
import network.mycelium.capsules.VersionBody;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.node.Fakes;

/// The capsules of one node, without signatures.
public final class MemoryCapsules {
    private final SequencedMap<Cid, Capsule> stored = new LinkedHashMap<>();
    private final PeerId signer;

    @SuppressWarnings("unchecked")
    public final Capsules capsules = Fakes.of(
            Capsules.class,
            Map.of(
                    "sign", a -> sign((CapsuleBody) a.get(0), (List<Cid>) a.get(1)),
                    "find", a -> Optional.ofNullable(stored.get((Cid) a.getFirst())),
                    "fetch", a -> stored.get((Cid) a.getFirst()),
                    "resolve", a -> Cid.parse((String) a.getFirst()),
                    "sync", _ -> null));

    public final Lineage lineage = Fakes.of(
            Lineage.class,
            Map.of(
                    "history", a -> history((String) a.getFirst()),
                    "heads", a -> heads((String) a.getFirst()),
                    "names", _ -> names()));

    public MemoryCapsules(String node) {
        signer = PeerId.ofPublicKey(node.getBytes(UTF_8));
    }

    public static Cid cid(String text) {
        return Cid.of(Multicodec.RAW, Multihash.digest(Multicodec.SHA2_256, text.getBytes(UTF_8)));
    }

    /// Receives the capsules of another node.
    public void syncFrom(MemoryCapsules other) {
        stored.putAll(other.stored);
    }

    public Capsule sign(CapsuleBody body, List<Cid> parents) {
        var header = new Capsule.Header("", Instant.ofEpochSecond(stored.size()), parents, Optional.empty());
        var capsule = new Capsule(cid(signer + " " + header + body), signer, header, body, new byte[0]);
        stored.put(capsule.id(), capsule);
        return capsule;
    }

    private List<Capsule> history(String name) {
        return stored.reversed().values().stream()
                .filter(one ->
                        one.body() instanceof VersionBody body && body.name().equals(name))
                .toList();
    }

    private List<Capsule> heads(String name) {
        List<Capsule> all = history(name);
        return all.stream()
                .filter(one -> all.stream().noneMatch(child -> child.parents().contains(one.id())))
                .toList();
    }

    private List<String> names() {
        return stored.values().stream()
                .flatMap(one -> one.body(VersionBody.class).stream())
                .map(VersionBody::name)
                .distinct()
                .sorted()
                .toList();
    }
}
