package network.mycelium.identity.provider.view;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.identity.Charters.Charter;
import network.mycelium.identity.Charters.Operator;
import network.mycelium.identity.Charters.Proposal;
import network.mycelium.identity.Charters.Rule;
import network.mycelium.identity.Network;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.core.state.Alarm;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.state.Limits;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.keys.NodeSigner;

/// Converts charters, their proposals and their alarms to the types of the API.
public final class CharterView {
    private static final int BRIEF = 12;

    private CharterView() {}

    public static Network network(Document<Genesis> genesis) {
        var first = genesis.content().charter().content();
        return new Network(
                genesis.hash().toString(),
                genesis.content().name(),
                Instant.ofEpochMilli(genesis.content().created()),
                first.operators().stream().map(o -> NodeSigner.peer(o.key())).toList(),
                first.needed("directive"));
    }

    /// Describes the problem and its remedy.
    public static String alarm(Alarm alarm) {
        return switch (alarm) {
            case Alarm.Fork(int version, Hash holds, List<Hash> rivals, Set<Key> both) ->
                ("Fork: several charters of version %d have enough signatures. %s is in effect and %s"
                                + " lost; %s signed more than one. `network charter rebase` proposes the lost one"
                                + " again, `network charter pin %s` ends this alarm")
                        .formatted(
                                version,
                                brief(holds),
                                rivals.stream().map(CharterView::brief).collect(Collectors.joining(", ")),
                                both.isEmpty()
                                        ? "nobody"
                                        : both.stream()
                                                .sorted()
                                                .map(key -> NodeSigner.peer(key).toString())
                                                .collect(Collectors.joining(", ")),
                                brief(holds));
            case Alarm.Locked(String member, Key key) ->
                "Locked: two keys claim to replace key %s of the member %s. Choose one with `network recover`"
                        .formatted(NodeSigner.peer(key), member);
            case Alarm.UnknownFormat(long format, Hash charter) ->
                "The operators signed %s, a charter of format %d that this version does not read. Update this node"
                        .formatted(brief(charter), format);
            case Alarm.LongChain(int charters) ->
                "There are %d charters, of %d at most. Create a new network before the limit is reached"
                        .formatted(charters, Limits.CHARTERS);
            case Alarm.Quota(Optional<Key> operator, String unit, long used, long of) ->
                "Quota nearly reached: %s has %d of %d %s. Remove what is no longer needed and run `network compact`, or run `network charter close`"
                        .formatted(operator.map(Key::peer).orElse("the network"), used, of, unit);
        };
    }

    private static String brief(Hash hash) {
        return hash.toString().substring(0, BRIEF);
    }

    public static Proposal shown(Holding.CharterProposal p) {
        return new Proposal(
                shown(p.charter()),
                p.signers().stream().sorted().map(NodeSigner::peer).toList(),
                Math.max(p.missingOfParent(), p.missingOfOwn()));
    }

    public static Charter shown(Document<network.mycelium.identity.core.document.Charter> document) {
        var c = document.content();
        return new Charter(
                c.version(),
                document.hash().toString(),
                c.attempt(),
                Instant.ofEpochMilli(c.made()),
                c.operators().stream()
                        .map(o -> new Operator(o.name(), NodeSigner.peer(o.key()), o.since()))
                        .toList(),
                c.recovery().stream().map(NodeSigner::peer).toList(),
                c.threshold(),
                c.rules().stream()
                        .map(r -> new Rule(r.kind(), r.operators(), r.once()))
                        .toList(),
                c.validators().stream().map(NodeSigner::peer).toList(),
                c.roots().stream().map(Hash::toString).toList(),
                c.floor());
    }
}
