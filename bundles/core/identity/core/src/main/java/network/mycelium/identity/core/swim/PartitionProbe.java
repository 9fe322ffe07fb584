package network.mycelium.identity.core.swim;

import java.util.random.RandomGenerator;

/// Finds out that a partition ended: who is dead may be on its other side, so members dial one now and then.
public final class PartitionProbe {
    /// How many of them are dialled at least each time, by all living members together.
    private static final int AT_LEAST = 5;

    /// Of many dead ones some are gone for good; so many more are dialled that some of the others are among them.
    private static final int OF_DEAD = 10;

    private PartitionProbe() {}

    /// Whether this node is to dial a dead member, any of them, when it looks after its connections. The more members
    /// live, the more seldom: one that is switched off is not dialled by thousands.
    public static boolean isDue(int living, int dead, RandomGenerator random) {
        return dead > 0 && random.nextInt(Math.max(1, living)) < AT_LEAST + dead / OF_DEAD;
    }
}
