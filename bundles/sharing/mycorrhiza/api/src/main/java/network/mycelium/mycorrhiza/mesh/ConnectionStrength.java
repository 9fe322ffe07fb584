package network.mycelium.mycorrhiza.mesh;

import java.util.Locale;

/// How much a link is used. Each range of utilisation includes its lower border.
public enum ConnectionStrength {
    /// Below 10 %.
    DORMANT(0),
    /// From 10 %.
    WEAK(0.10),
    /// From 30 %.
    MODERATE(0.30),
    /// From 60 %.
    STRONG(0.60),
    /// From 85 %, with a mutual benefit above 0.8.
    SYMBIOTIC(0.85);

    private static final double BENEFIT = 0.8;
    private static final double HYSTERESIS = 0.02;
    /// Keeps a value that is on a border from falling below it by rounding.
    private static final double ROUNDING = 1e-9;

    private final double from;

    ConnectionStrength(double from) {
        this.from = from;
    }

    /// The strength of a link without a history. Both arguments are from 0 to 1.
    public static ConnectionStrength of(double utilization, double benefit) {
        ConnectionStrength found = DORMANT;
        for (ConnectionStrength one : values()) {
            if (utilization + ROUNDING >= one.from && (one != SYMBIOTIC || benefit - ROUNDING > BENEFIT)) {
                found = one;
            }
        }
        return found;
    }

    /// The strength that follows this one. It rises at a border, and falls only more than 2 points below the border.
    public ConnectionStrength adapt(double utilization, double benefit) {
        ConnectionStrength plain = of(utilization, benefit);
        if (plain.compareTo(this) >= 0) {
            return plain;
        }
        ConnectionStrength lenient = of(utilization + HYSTERESIS, benefit + HYSTERESIS);
        return lenient.compareTo(this) < 0 ? lenient : this;
    }

    /// The name in JSON, such as `dormant`.
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
