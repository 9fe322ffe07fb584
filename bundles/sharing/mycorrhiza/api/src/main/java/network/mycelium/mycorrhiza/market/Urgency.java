package network.mycelium.mycorrhiza.market;

/// How soon a request needs capacity. Urgency changes the order in line; it never ends another member's grant.
public enum Urgency {
    /// 0.8 times the priority of [#NORMAL].
    LOW,
    /// The default.
    NORMAL,
    /// 1.25 times the priority of [#NORMAL].
    HIGH,
    /// 1.5 times the priority of [#NORMAL].
    CRITICAL;

    /// Parses `low`, `normal`, `high` or `critical`, in any letter case.
    ///
    /// @throws IllegalArgumentException for any other text
    public static Urgency parse(String text) {
        return Checks.constant("urgency", text, values());
    }
}
