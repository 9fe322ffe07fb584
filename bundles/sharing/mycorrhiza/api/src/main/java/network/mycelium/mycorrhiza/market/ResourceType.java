package network.mycelium.mycorrhiza.market;

import java.util.Locale;

/// The eight kinds of resources that members share.
public enum ResourceType {
    /// CPUs and GPUs.
    COMPUTATIONAL_POWER(Mechanism.GRANT, "CPUs"),
    /// Memory or pinned disk space.
    MEMORY_CAPACITY(Mechanism.GRANT, "MiB"),
    /// Job slots.
    PROCESSING_QUEUE(Mechanism.GRANT, "slots"),
    /// Documents and data sets.
    KNOWLEDGE_BASE(Mechanism.RECORD, "records"),
    /// The newest value of a named document. The name makes no claim about consciousness.
    CONSCIOUSNESS_STATE(Mechanism.RECORD, "documents"),
    /// Trained models.
    LEARNED_PATTERNS(Mechanism.RECORD, "models"),
    /// Descriptions of threats.
    THREAT_INTELLIGENCE(Mechanism.RECORD, "records"),
    /// Tuning results.
    OPTIMIZATION_INSIGHTS(Mechanism.RECORD, "records");

    /// How a resource reaches the member that needs it.
    public enum Mechanism {
        /// The provider reserves capacity for a time.
        GRANT,
        /// A signed record names a CID, and the receiver pins it.
        RECORD
    }

    private final Mechanism mechanism;
    private final String unit;

    ResourceType(Mechanism mechanism, String unit) {
        this.mechanism = mechanism;
        this.unit = unit;
    }

    /// Parses a name such as `computational_power`, in any letter case and with `-` or `_`.
    ///
    /// @throws IllegalArgumentException if no type has the name
    public static ResourceType parse(String text) {
        return Checks.constant("resource type", text, values());
    }

    /// How the resource is transferred.
    public Mechanism mechanism() {
        return mechanism;
    }

    /// The unit of a quantity of this type, in the plural.
    public String unit() {
        return unit;
    }

    /// The name in commands and JSON, such as `computational_power`.
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
