package network.mycelium.bft.provider.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.bft.provider.Consensus;
import network.mycelium.bft.provider.epoch.Part;
import network.mycelium.bft.provider.replica.ValidatorActivity.State;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.health.HealthCheck.Problem;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Which validators take part, and what keeps the quorum from deciding. `bft status` and `node health` both show it.
@Component(service = QuorumStatus.class)
public final class QuorumStatus {
    private static final String NEW_KEY = "give it another key (`network rotate-key`), and name it again with"
            + " `network charter rule KIND quorum --validators NAME,...`";

    private final Consensus consensus;
    private final NetworkIdentity identity;
    private final Presence presence;
    private final Host host;

    @Activate
    public QuorumStatus(
            @Reference Consensus consensus,
            @Reference NetworkIdentity identity,
            @Reference Presence presence,
            @Reference Host host) {
        this.consensus = consensus;
        this.identity = identity;
        this.presence = presence;
        this.host = host;
    }

    Consensus consensus() {
        return consensus;
    }

    String name(Key key) {
        return identity.member(PeerId.parse(key.peer())).map(Member::name).orElseGet(key::peer);
    }

    /// In the order of the charter.
    Map<Key, State> states(Part part) {
        Map<Key, State> states = new LinkedHashMap<>();
        part.validators().keys().forEach(key -> states.put(key, state(part, key)));
        return states;
    }

    private State state(Part part, Key key) {
        PeerId peer = PeerId.parse(key.peer());
        if (peer.equals(host.id())) {
            return !part.votes()
                    ? State.LOST_JOURNAL
                    : part.validator().stopped().isPresent() ? State.SILENT : State.VOTING;
        }
        if (presence.state(peer) != Presence.State.ALIVE) {
            return State.UNREACHABLE;
        }
        boolean lacksProtocol = host.connection(peer).isPresent()
                && host.peer(peer)
                        .filter(info -> !info.protocols().isEmpty()
                                && !info.protocols().contains(part.validator().protocol()))
                        .isPresent();
        if (lacksProtocol) {
            return State.NOT_RUNNING;
        }
        return part.isValidator() ? part.validator().activity(part.validators().indexOf(key)) : State.VOTING;
    }

    static long voting(Map<Key, State> states) {
        return states.values().stream().filter(State.VOTING::equals).count();
    }

    /// An unreachable validator is no problem here while a quorum is left: the check `network` reports it.
    List<Problem> problems(Part part, Map<Key, State> states) {
        List<Problem> problems = new ArrayList<>();
        if (!consensus.why().isEmpty()) {
            problems.add(new Problem(consensus.why(), "see `bft status`"));
        }
        int needed = part.validators().quorum();
        if (voting(states) < needed) {
            problems.add(new Problem(
                    "%d of %d validators vote, and a decision requires %d"
                            .formatted(voting(states), states.size(), needed),
                    "restart them, or return the decisions to the operators: `network charter rule" + " KIND,... 1`"));
        } else if (consensus.isStalled()) {
            problems.add(new Problem(
                    "a request of this node timed out, and nothing was decided since",
                    "check that the validators reach each other: run `bft validators` on each"));
        }
        states.forEach((key, state) -> {
            if (state != State.VOTING && state != State.UNREACHABLE) {
                problems.add(new Problem("validator %s %s".formatted(name(key), state.text()), remedy(state)));
            }
        });
        return problems;
    }

    private static String remedy(State state) {
        return switch (state) {
            case NOT_RUNNING -> "run `component load bft` on it, or name another validator";
            case LOST_JOURNAL -> NEW_KEY;
            default -> "run `bft status` and `node log --level WARNING` on it";
        };
    }
}
