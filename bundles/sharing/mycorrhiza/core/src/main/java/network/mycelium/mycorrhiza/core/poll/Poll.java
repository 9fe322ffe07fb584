package network.mycelium.mycorrhiza.core.poll;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.support.json.Fields;

/// The payload of a `poll` packet. It lists its voters, so the tally does not depend on a node's view of the network.
/// The constructor throws [IllegalArgumentException] for an invalid value.
///
/// @param layers the rounds of equal length into which the duration is divided
/// @param quorumPercent the share of the voters' weight that has to vote
/// @param concerns the role that the weights are relative to
public record Poll(
        String question,
        List<String> options,
        int layers,
        Duration duration,
        int quorumPercent,
        VoterRole concerns,
        Map<PeerId, VoterRole> voters) {
    /// The packet type.
    public static final String TYPE = "poll";

    public static final int MAX_LAYERS = 6;
    /// So many peer IDs fit into a payload.
    public static final int MAX_VOTERS = 240;

    private static final int MAX_OPTIONS = 16;
    private static final Duration MAX_DURATION = Duration.ofDays(30);

    public Poll {
        options = List.copyOf(options);
        voters = Collections.unmodifiableMap(new TreeMap<>(voters));
        range("length of the question", question.length(), 1, 500);
        range("number of options", options.size(), 2, MAX_OPTIONS);
        options.forEach(option -> range("length of an option", option.length(), 1, 64));
        if (Set.copyOf(options).size() < options.size()) {
            throw new IllegalArgumentException("Invalid options: expected each option once");
        }
        range("number of layers", layers, 1, MAX_LAYERS);
        range("duration in seconds", duration.toSeconds(), layers, MAX_DURATION.toSeconds());
        range("quorum in percent", quorumPercent, 0, 100);
        range("number of voters", voters.size(), 1, MAX_VOTERS);
    }

    private static void range(String what, long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException("Invalid %s %d: expected %d to %d".formatted(what, value, least, most));
        }
    }

    /// @throws IllegalArgumentException if the information is not a valid poll
    public static Poll of(Information information) {
        if (!information.type().equals(TYPE)) {
            throw new IllegalArgumentException("The packet is a %s, not a poll".formatted(information.type()));
        }
        Fields fields = Fields.lenient(information.fields());
        Map<PeerId, VoterRole> voters = new TreeMap<>();
        for (VoterRole role : VoterRole.values()) {
            for (String voter : fields.object("voters").texts(role.text(), MAX_VOTERS)) {
                range("length of a voter's ID", voter.length(), 1, 128);
                if (voters.put(PeerId.parse(voter), role) != null) {
                    throw fields.fault("voters", voter + " is listed twice");
                }
            }
        }
        return new Poll(
                fields.text("question", ""),
                fields.texts("options", MAX_OPTIONS),
                fields.number("layers", 1, 1, MAX_LAYERS),
                Duration.ofSeconds(fields.whole("seconds", 0, 1, MAX_DURATION.toSeconds())),
                fields.number("quorum", 0, 0, 100),
                fields.choice("concerns", VoterRole.HYPHA),
                voters);
    }

    /// The packet that opens the poll.
    public Information toInformation() {
        Map<String, List<PeerId>> byRole = new TreeMap<>();
        voters.forEach((voter, role) ->
                byRole.computeIfAbsent(role.text(), _ -> new ArrayList<>()).add(voter));
        Map<String, Object> fields = Map.of(
                "question", question,
                "options", options,
                "layers", layers,
                "seconds", duration.toSeconds(),
                "quorum", quorumPercent,
                "concerns", concerns.text(),
                "voters", byRole);
        return Information.of(TYPE, fields).withAcknowledged(true);
    }

    /// The layer, from 1, that is open this long after the start; empty once the poll has closed.
    public OptionalInt layerAt(Duration elapsed) {
        return elapsed.compareTo(duration) >= 0
                ? OptionalInt.empty()
                : OptionalInt.of(1 + (int) (Math.max(0, elapsed.toMillis()) * layers / duration.toMillis()));
    }
}
