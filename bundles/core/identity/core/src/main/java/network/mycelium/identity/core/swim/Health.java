package network.mycelium.identity.core.swim;

/// How much this node trusts its own ears: the local health multiplier of Lifeguard. A node that was paused, or that
/// others took for dead, is the likelier cause of the silence it hears, so it waits longer before it suspects anybody.
final class Health {
    private static final int WORST = 2;
    private static final long BETTER_AFTER = 10_000;

    private int score;
    private long since;

    void worse(long now) {
        score = Math.min(score + 1, WORST);
        since = now;
    }

    /// The factor by which timeouts are extended: 1 to 3.
    int factor(long now) {
        while (score > 0 && now - since >= BETTER_AFTER) {
            score--;
            since += BETTER_AFTER;
        }
        return score + 1;
    }
}
