package network.mycelium.bft.provider.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.provider.Consensus;
import network.mycelium.bft.provider.epoch.Part;
import network.mycelium.bft.provider.replica.ValidatorActivity.State;
import network.mycelium.identity.Charters;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.node.command.Access;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.trust.Trust;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Whether the validators can decide, and what to do where they cannot.
@Component
public final class QuorumCheck implements HealthCheck {
    /// After that a validator had better be replaced.
    private static final Duration LONG = Duration.ofHours(1);

    private final Consensus consensus;
    private final QuorumStatus status;
    private final NetworkIdentity identity;
    private final Presence presence;
    private final Charters charters;

    // Of members that could vote, who is trusted most goes first.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Trust trust;

    /// Since when each validator has not voted.
    private final Map<Key, Long> missed = new HashMap<>();

    @Activate
    public QuorumCheck(
            @Reference QuorumStatus status,
            @Reference NetworkIdentity identity,
            @Reference Presence presence,
            @Reference Charters charters) {
        this.status = status;
        this.consensus = status.consensus();
        this.identity = identity;
        this.presence = presence;
        this.charters = charters;
    }

    @Override
    public String name() {
        return "validators";
    }

    @Override
    public synchronized Finding look() {
        if (!consensus.hasValidators()) {
            return new Finding("the charter names none", List.of());
        }
        Optional<Part> part = consensus.part();
        if (part.isEmpty()) {
            return new Finding(
                    "none", List.of(new Problem("consensus is unavailable: " + consensus.why(), "see `bft status`")));
        }
        Validators validators = part.get().validators();
        Map<Key, State> states = status.states(part.get());
        List<Key> absent = validators.keys().stream()
                .filter(key -> states.get(key) != State.VOTING)
                .toList();
        missed.keySet().retainAll(absent);
        absent.forEach(key -> missed.putIfAbsent(key, System.nanoTime()));
        List<Problem> problems = new ArrayList<>(status.problems(part.get(), states));
        List<Key> gone = absent.stream()
                .filter(key -> System.nanoTime() - missed.get(key) > LONG.toNanos())
                .toList();
        long voting = QuorumStatus.voting(states);
        if (!gone.isEmpty() && voting >= validators.quorum()) {
            problems.add(new Problem(
                    "%s did not vote for over an hour"
                            .formatted(gone.stream().map(status::name).collect(Collectors.joining(", "))),
                    replacement(validators, gone)));
        }
        return new Finding("%d of %d vote".formatted(voting, validators.size()), problems);
    }

    private String replacement(Validators validators, List<Key> gone) {
        Trust here = trust;
        List<String> spare = identity.members().stream()
                .filter(member -> member.hasAccess(Access.STANDARD)
                        && validators.indexOf(Key.of(member.peer())) < 0
                        && presence.state(member.peer()) == Presence.State.ALIVE)
                .sorted(Comparator.comparingDouble((Member member) ->
                                here == null ? 0 : -here.of(member.peer()).lowerBound())
                        .thenComparing(Member::name))
                .map(Member::name)
                .toList();
        List<String> stay = validators.keys().stream()
                .filter(key -> !gone.contains(key))
                .map(status::name)
                .toList();
        return Replacement.command(charters.present().rules(), stay, spare, validators.size());
    }
}
