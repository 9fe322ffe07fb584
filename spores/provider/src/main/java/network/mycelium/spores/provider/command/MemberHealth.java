package network.mycelium.spores.provider.command;

import java.util.Locale;
import java.util.Optional;
import network.mycelium.spores.core.raft.MemberProgress;
import network.mycelium.spores.provider.client.GroupAdmin.GroupState;
import network.mycelium.spores.provider.client.GroupAdmin.MemberState;

/// How a member of the group is doing, judged by the progress of its log.
enum MemberHealth {
    OK("", ""),

    /// Only a leader of this version knows the progress of others.
    UNKNOWN("", ""),

    CLONED(
            "runs twice: two processes use its key",
            "stop the copy of its home; a spare node replaces it meanwhile, if there is one"),

    UNREACHABLE(
            "does not respond to the leader",
            "start or reconnect it; if it is lost for good, run `network revoke` and add another node"),

    STALLED("responds, but its log does not advance", "check its disk and its log file, or restart it");

    /// Longer than an election, or the restart of a node.
    private static final long LIMIT_MILLIS = 10_000;

    final String problem;
    final String remedy;

    MemberHealth(String problem, String remedy) {
        this.problem = problem;
        this.remedy = remedy;
    }

    static MemberHealth of(GroupState state, String member) {
        Optional<MemberState> known = state.member(member);
        if (known.isEmpty() || state.member(state.leader()).isEmpty()) {
            return UNKNOWN;
        }
        if (known.get().cloned()) {
            return CLONED;
        }
        MemberProgress progress = known.get().progress();
        if (progress.silentMillis() > LIMIT_MILLIS) {
            return UNREACHABLE;
        }
        return progress.stalledMillis() > LIMIT_MILLIS ? STALLED : OK;
    }

    /// For `spore members`.
    static String describe(GroupState state, String member) {
        MemberHealth health = of(state, member);
        Optional<MemberProgress> progress = state.member(member).map(MemberState::progress);
        return switch (health) {
            case UNREACHABLE ->
                "unreachable for %d s".formatted(progress.orElseThrow().silentMillis() / 1000);
            case STALLED -> "stalled for %d s".formatted(progress.orElseThrow().stalledMillis() / 1000);
            case OK -> progress.orElseThrow().outdated() ? "ok, earlier version" : "ok";
            case CLONED, UNKNOWN -> health.name().toLowerCase(Locale.ROOT);
        };
    }
}
