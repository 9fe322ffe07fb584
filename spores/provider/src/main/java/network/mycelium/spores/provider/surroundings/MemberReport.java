package network.mycelium.spores.provider.surroundings;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.spores.core.raft.Raft;
import network.mycelium.spores.provider.raft.Peers;
import network.mycelium.spores.provider.raft.Position;

/// What a node tells the network of its part in the primary spore. People read it, too, in `network nodes`.
///
/// @param group which one: see [Founding#group]
/// @param mark of this node's member
/// @param members marks of all that belong to the group; the leader alone tells them
/// @param last the last entry that it has, told while there is no leader
public record MemberReport(State state, String group, String mark, List<String> members, Optional<Position> last) {
    /// What a node is to the group.
    public enum State {
        LEADS,
        FOLLOWS,
        /// It belongs to the group, and hears no leader.
        WAITS,
        /// It could belong to it.
        SPARE
    }

    /// Under which nodes tell it.
    public static final String NAME = "primary spore";

    private static final Pattern TEXT = Pattern.compile(
            "(leads|follows|waits|spare) ([0-9]{1,10}-[0-9a-f]{8}) as ([0-9a-f]{8})(?: of ([0-9a-f ]{8,150}))?(?: at ([0-9]{1,18}):([0-9]{1,18}))?");

    /// @param name of this node's member
    public static MemberReport of(String group, String name, Raft.Status status, Position last) {
        SortedSet<String> members = status.configuration().members();
        State state = status.leads()
                ? State.LEADS
                : !members.contains(name) ? State.SPARE : status.leader().isEmpty() ? State.WAITS : State.FOLLOWS;
        return new MemberReport(
                state,
                group,
                Peers.mark(name),
                status.leads() ? members.stream().map(Peers::mark).toList() : List.of(),
                state == State.WAITS ? Optional.of(last) : Optional.empty());
    }

    public String text() {
        return "%s %s as %s%s%s"
                .formatted(
                        state.name().toLowerCase(java.util.Locale.ROOT),
                        group,
                        mark,
                        members.isEmpty() ? "" : " of " + String.join(" ", members),
                        last.map(entry -> " at %d:%d".formatted(entry.term(), entry.index()))
                                .orElse(""));
    }

    /// @param text null if the node tells nothing
    /// @return nothing for what makes no sense: another version may tell it otherwise
    public static Optional<MemberReport> parse(String text) {
        Matcher told = TEXT.matcher(text == null ? "" : text);
        if (!told.matches()) {
            return Optional.empty();
        }
        return Optional.of(new MemberReport(
                State.valueOf(told.group(1).toUpperCase(java.util.Locale.ROOT)),
                told.group(2),
                told.group(3),
                told.group(4) == null ? List.of() : List.of(told.group(4).split(" ")),
                Optional.ofNullable(told.group(5))
                        .map(term -> new Position(Long.parseLong(term), Long.parseLong(told.group(6))))));
    }
}
