package network.mycelium.mycorrhiza.market;

/// How soon a request needs capacity. Urgency changes the order in line; it never ends another member's grant.
public enum Urgency {
    /// Half the priority of [#NORMAL].
    LOW,
    /// The default.
    NORMAL,
    /// Twice the priority of [#NORMAL].
    HIGH,
    /// Four times the priority of [#NORMAL].
    CRITICAL;

    /// Parses `low`, `normal`, `high` or `critical`, in any letter case.
    ///
    /// @throws IllegalArgumentException for any other text
    public static Urgency parse(String text) {
        return Checks.constant("urgency", text, values());
    }
}
