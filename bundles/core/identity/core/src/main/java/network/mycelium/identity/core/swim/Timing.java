package network.mycelium.identity.core.swim;

/// All times in milliseconds.
///
/// @param tick how often [Swim#tick] is due while anything is unsettled
/// @param beat the interval between two heartbeats to a watcher
/// @param silence after which a member is missed
/// @param alone how long its watchers keep to themselves that too few of them miss it
/// @param release from being suspected to the end of any fence that it may have
/// @param soonest from being suspected to being dead, if most watchers confirm it
/// @param latest the same if nobody else does
public record Timing(long tick, long beat, long silence, long alone, long release, long soonest, long latest) {
    private static final long TICK = 100;
    /// A member is probed after two thirds of the silence, and a heartbeat must be overdue by then.
    public static final int MIN_HEARTBEATS = 3;

    /// By this factor the heartbeats of an eco link are further apart.
    static final int ECO_BEAT = 3;

    /// By this factor a member may be silent for longer on an eco link.
    static final int ECO_SILENCE = 2;

    public static final Timing DEFAULT = of(1000, 3, 12_000);

    /// Derives all times from the three that an operator sets.
    ///
    /// @param heartbeats how many may be missed before a member is suspected
    /// @param dead from being suspected to being dead, if most watchers confirm it
    /// @throws IllegalArgumentException if members that are healthy would be suspected
    public static Timing of(long beat, int heartbeats, long dead) {
        if (beat < TICK || heartbeats < MIN_HEARTBEATS || dead < TICK) {
            throw new IllegalArgumentException(
                    "Invalid timing (heartbeat %d ms, suspected after %d, dead after %d ms): expected at least %d ms and %d heartbeats"
                            .formatted(beat, heartbeats, dead, TICK, MIN_HEARTBEATS));
        }
        return new Timing(TICK, beat, beat * heartbeats, dead * 5 / 12, dead * 10 / 12, dead, dead * 3);
    }
}
