package network.mycelium.spores.core.store;

import network.mycelium.spores.Range;

/// Keys that hold the store's own state. They sort after all ordinary keys, so no prefix of those includes one.
///
/// To the state machine they are keys like any other. So all versions apply the same log alike.
public final class SystemKeys {
    private static final String MARK = "\uFFFF";

    public static final Range ALL = Range.prefix(MARK);

    /// Followed by a key prefix: who may read and write below it.
    public static final String RULES = MARK + "a";

    /// Followed by a lock's name and a session: see [Election].
    public static final String LOCKS = MARK + "l";

    /// Followed by a peer id: an operator keeps that node out of the group.
    public static final String REMOVED = MARK + "r";

    /// Followed by a key: see [Expiry].
    public static final String EXPIRY = MARK + "t";

    private SystemKeys() {}

    /// Whether two ranges have a key in common.
    public static boolean overlap(Range one, Range other) {
        return one.from().compareTo(other.to()) < 0 && other.from().compareTo(one.to()) < 0;
    }
}
