package network.mycelium.ipfs.replication.placement;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// How much content matters: how far a node must be trusted to keep a replica, and how many there are at least.
public enum StorageClass {
    CRITICAL(0.9, 4),
    SENSITIVE(0.7, 3),
    STANDARD(0.5, 3),
    PUBLIC(0.1, 2);

    private final double trust;
    private final int replicas;

    StorageClass(double trust, int replicas) {
        this.trust = trust;
        this.replicas = replicas;
    }

    /// The least trust, from 0 to 1.
    public double trust() {
        return trust;
    }

    /// How many nodes keep it at least, while so many are trusted enough.
    public int replicas() {
        return replicas;
    }

    /// This class and those that matter less, in that order.
    public List<StorageClass> andLower() {
        return List.of(values()).subList(ordinal(), values().length);
    }

    /// The one of two that matters more.
    public StorageClass orHigher(StorageClass other) {
        return compareTo(other) <= 0 ? this : other;
    }

    /// As people write it: `critical`.
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// @param text as people write it
    /// @throws IllegalArgumentException if there is no such class; the message names those that there are
    public static StorageClass parse(String text) {
        return Arrays.stream(values())
                .filter(known -> known.text().equals(text.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "Invalid storage class %s: expected critical, sensitive, standard or public".formatted(text)));
    }
}
