package network.mycelium.kubernetes.provider.store;

import java.util.Optional;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;

/// The keys of the component in the primary spore.
final class StoreKeys {
    static final String PREFIX = "kubernetes/";
    /// Every write also sets this key, so one read tells the revision of the last write.
    static final String LAST_WRITE = PREFIX + "last-write";

    private StoreKeys() {}

    static String of(ObjectKey key) {
        return PREFIX + key;
    }

    /// Empty for any other key, such as one of a kind that only a later release has.
    static Optional<ObjectKey> parse(String key) {
        String[] parts = key.split("/", -1);
        return parts.length != 4
                ? Optional.empty()
                : Kind.withPlural(parts[1])
                        .map(kind -> new ObjectKey(kind, parts[2], parts[3]))
                        .filter(found -> of(found).equals(key));
    }
}
