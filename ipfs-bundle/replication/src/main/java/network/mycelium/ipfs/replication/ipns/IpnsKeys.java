package network.mycelium.ipfs.replication.ipns;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The private IPNS keys of this node, by their labels. Thread-safe.
///
/// A removed or replaced key moves to the label `removed/NAME`, from where it can be renamed back or removed for good.
public final class IpnsKeys {
    /// The default key. It is created at its first use, and is independent of the node's own key.
    public static final String SELF = "self";

    private static final String REMOVED = "removed/";
    private static final Pattern LABEL = Pattern.compile("[^./\\p{Cntrl}][^/\\p{Cntrl}]{0,127}");

    private final LoggedMap stored;
    private final SecureRandom random;
    private final SortedMap<String, IpnsKey> keys = new TreeMap<>();

    public IpnsKeys(LoggedMap stored, SecureRandom random) {
        this.stored = stored;
        this.random = random;
        stored.all().forEach((label, message) -> keys.put(label, IpnsKey.parse(message)));
    }

    /// The keys in use, without creating `self`.
    public synchronized Map<String, IpnsKey> active() {
        return select(false);
    }

    /// The keys in use with `self` first, or the removed ones.
    public synchronized Map<String, IpnsKey> list(boolean removed) throws IOException {
        Map<String, IpnsKey> list = new LinkedHashMap<>();
        if (!removed) {
            list.put(SELF, get(SELF));
        }
        list.putAll(select(removed));
        return list;
    }

    private Map<String, IpnsKey> select(boolean removed) {
        Map<String, IpnsKey> selected = new TreeMap<>(keys);
        selected.keySet().removeIf(label -> isRemoved(label) != removed);
        return selected;
    }

    public static boolean isRemoved(String label) {
        return label.startsWith(REMOVED);
    }

    /// The key with this label.
    public synchronized IpnsKey get(String label) throws IOException {
        if (label.equals(SELF) && !keys.containsKey(SELF)) {
            store(Map.of(SELF, Optional.of(IpnsKey.generate("ed25519", OptionalLong.empty(), random))));
        }
        if (!keys.containsKey(label)) {
            throw new IOException("no key named %s was found. See `ipfs key list`.".formatted(label));
        }
        return keys.get(label);
    }

    /// The key in use with this label or IPNS name.
    public synchronized IpnsKey signer(String labelOrName) throws IOException {
        if (isRemoved(labelOrName)) {
            throw new IOException("The key %s was removed. Rename it to use it again.".formatted(labelOrName));
        }
        if (keys.containsKey(labelOrName) || !labelOrName.matches("(/ipns/)?(k|12D3|Qm|baf)[0-9a-zA-Z]{40,}")) {
            return get(labelOrName);
        }
        IpnsName name = IpnsName.parse(labelOrName);
        return active().values().stream()
                .filter(key -> key.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IOException("This node has no key for %s. Import it first.".formatted(name)));
    }

    /// Generates and adds a key. See [IpnsKey#generate].
    public IpnsKey generate(String label, String type, OptionalLong bits) throws IOException {
        return add(label, IpnsKey.generate(type, bits, random));
    }

    public synchronized IpnsKey add(String label, IpnsKey key) throws IOException {
        requireFree(label, false);
        store(Map.of(label, Optional.of(key)));
        return key;
    }

    private void requireFree(String label, boolean force) throws IOException {
        if (label.equals(SELF) || !LABEL.matcher(label).matches()) {
            throw new IllegalArgumentException(("Invalid key name \"%s\": expected at most 128 characters without a"
                            + " slash or a leading dot, and not self.")
                    .formatted(label));
        }
        if (!force && keys.containsKey(label)) {
            throw new IOException("key with name '%s' already exists".formatted(label));
        }
    }

    /// @param force whether to replace a key with the new label
    /// @return whether one was replaced
    public synchronized boolean rename(String from, String to, boolean force) throws IOException {
        IpnsKey key = removable(from);
        if (from.equals(to)) {
            return false;
        }
        requireFree(to, force);
        IpnsKey replaced = keys.get(to);
        Map<String, Optional<IpnsKey>> changes = new HashMap<>();
        if (replaced != null) {
            changes.put(REMOVED + replaced.name(), Optional.of(replaced));
        }
        changes.put(from, Optional.empty());
        changes.put(to, Optional.of(key));
        store(changes);
        return replaced != null;
    }

    /// Removes a key.
    ///
    /// @return its label among the removed keys; empty if it was one of them, and is gone now
    public synchronized Optional<String> remove(String label) throws IOException {
        IpnsKey key = removable(label);
        Optional<String> kept = Optional.of(REMOVED + key.name()).filter(_ -> !isRemoved(label));
        Map<String, Optional<IpnsKey>> changes = new HashMap<>(Map.of(label, Optional.empty()));
        kept.ifPresent(to -> changes.put(to, Optional.of(key)));
        store(changes);
        return kept;
    }

    private IpnsKey removable(String label) throws IOException {
        if (label.equals(SELF)) {
            throw new IllegalArgumentException("cannot remove or rename the key 'self'");
        }
        return get(label);
    }

    private void store(Map<String, Optional<IpnsKey>> changes) throws IOException {
        Map<String, Optional<byte[]>> messages = new HashMap<>();
        changes.forEach((label, key) -> messages.put(label, key.map(IpnsKey::message)));
        stored.update(messages);
        changes.forEach((label, key) -> keys.compute(label, (_, _) -> key.orElse(null)));
    }
}
