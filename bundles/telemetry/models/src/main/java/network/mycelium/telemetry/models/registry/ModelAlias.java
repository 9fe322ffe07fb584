package network.mycelium.telemetry.models.registry;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsule;
import network.mycelium.files.Sha256;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Json;

/// Which versions of a model get its inputs. See `ModelAlias` in `models.proto`.
///
/// @param split the percentage of the inputs that the candidate gets; 0 without one
/// @param previous the versions that were live before, the latest first
public record ModelAlias(Cid live, Optional<Cid> candidate, int split, List<Cid> previous) {
    static final int MAX_PREVIOUS = 32;

    static ModelAlias first(Cid live) {
        return new ModelAlias(live, Optional.empty(), 0, List.of());
    }

    static Optional<ModelAlias> of(Capsule capsule, String name) {
        return CapsuleMessages.read(capsule, name, fields -> {
            Optional<Cid> candidate = CapsuleMessages.id(fields, "candidate");
            return new ModelAlias(
                    Cid.parse(fields.text("live", "")),
                    candidate,
                    candidate.isPresent() ? fields.number("split", 0, 1, 99) : 0,
                    fields.texts("previous", MAX_PREVIOUS).stream()
                            .map(Cid::parse)
                            .toList());
        });
    }

    String json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("live", live.toString());
        candidate.ifPresent(id -> {
            json.put("candidate", id.toString());
            json.put("split", split);
        });
        json.put("previous", previous.stream().map(Cid::toString).toList());
        return Json.write(json);
    }

    /// Gives all inputs to a version.
    ModelAlias promoted(Cid version) {
        Stream<Cid> replaced = version.equals(live) ? Stream.empty() : Stream.of(live);
        return new ModelAlias(
                version,
                Optional.empty(),
                0,
                Stream.concat(replaced, previous.stream()).limit(MAX_PREVIOUS).toList());
    }

    ModelAlias withCandidate(Cid version, int percent) {
        return new ModelAlias(live, Optional.of(version), percent, previous);
    }

    /// Ends a split, or else returns to the version that was live before.
    Optional<ModelAlias> rolledBack() {
        if (candidate.isPresent()) {
            return Optional.of(promoted(live));
        }
        return previous.stream()
                .findFirst()
                .map(last -> new ModelAlias(last, Optional.empty(), 0, previous.subList(1, previous.size())));
    }

    /// The version for an input. All nodes choose alike, and a larger split only moves inputs to the candidate.
    public Cid route(byte[] input) {
        return candidate.filter(id -> percentile(id, input) < split).orElse(live);
    }

    /// The candidate is part of the hash, so that each trial gets other inputs.
    private static long percentile(Cid candidate, byte[] input) {
        MessageDigest digest = Sha256.start();
        digest.update(candidate.toString().getBytes(StandardCharsets.US_ASCII));
        return Long.remainderUnsigned(ByteBuffer.wrap(digest.digest(input)).getLong(), 100);
    }
}
