package network.mycelium.telemetry.models.registry;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.VersionBody;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.JsonText;
import network.mycelium.support.json.Fields;

/// Reads the JSON in the message of a version capsule. `lineage commit` can sign any text under any name.
final class CapsuleMessages {
    private static final Logger LOG = System.getLogger(CapsuleMessages.class.getName());

    private CapsuleMessages() {}

    /// Returns nothing if the capsule is not a version of this name, or its message is invalid.
    static <T> Optional<T> read(Capsule capsule, String name, Function<Fields, T> reader) {
        try {
            return capsule.body() instanceof VersionBody body
                            && body.name().equals(name)
                            && JsonText.parse(body.message()) instanceof Map<?, ?> json
                    ? Optional.of(reader.apply(Fields.lenient(json)))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "{0} is not a record of a model: {1}", capsule, e.getMessage());
            return Optional.empty();
        }
    }

    static Optional<Cid> id(Fields fields, String name) {
        return Optional.of(fields.text(name, "")).filter(id -> !id.isEmpty()).map(Cid::parse);
    }

    static int positive(Fields fields, String name) {
        if (!fields.has(name)) {
            throw fields.fault(name, "is missing");
        }
        return fields.number(name, 1, 1, Integer.MAX_VALUE - 1);
    }
}
