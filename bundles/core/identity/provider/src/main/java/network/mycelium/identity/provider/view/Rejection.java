package network.mycelium.identity.provider.view;

import java.time.Instant;
import java.util.Optional;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.member.Exclusion;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.state.MemberState;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.PeerId;

/// Why the documents that a node has do not make it a member, and what its operator can do.
public record Rejection(String reason, String remedy) {
    private static final String DATA = "Its data is not deleted";
    private static final String NEW_KEY = "start a node with a new home, and ";

    /// Empty if the node is a member.
    ///
    /// @param id the node's first peer id, if it ever had a certificate
    /// @param now see [Holding#now]
    public static Optional<Rejection> of(Holding holding, long now, PeerId self, String id) {
        if (new MemberView(holding, now).isMember(self)) {
            return Optional.empty();
        }
        Optional<MemberState> state = holding.member(id);
        if (state.isPresent()) {
            return Optional.of(of(holding, now, self, state.get()));
        }
        return Optional.of(holding.holds(Register.member(id))
                .map(Rejection::revoked)
                .orElseGet(() -> new Rejection(
                        "this node has no valid certificate: the charter has removed its key or its issuer",
                        "ask an operator for `network endorse member %s`, or run `network leave` and join again"
                                .formatted(id))));
    }

    private static Rejection revoked(Held revocation) {
        return new Rejection(
                "this node's membership was revoked at %s, so all members refuse it. %s"
                        .formatted(time(revocation.statement().said()), DATA),
                "export what you need and run `network leave`. To return, %sjoin with a new ticket".formatted(NEW_KEY));
    }

    private static Rejection of(Holding holding, long now, PeerId self, MemberState state) {
        String name = state.member().name();
        if (state.locked()) {
            return new Rejection(
                    "this node is locked out, because two different keys claim to replace one of its keys",
                    "ask an operator for `network recover %s PEER`, with the peer id of a new key".formatted(name));
        }
        if (!state.key().equals(Optional.of(Key.of(self)))) {
            return new Rejection(
                    "this node's key was replaced by %s, so all members refuse it. %s"
                            .formatted(state.key().orElseThrow().peer(), DATA),
                    "restore a backup from after the key changed. Or %sask an operator for `network recover %s PEER`"
                            .formatted(NEW_KEY, name));
        }
        Optional<byte[]> exclusion = holding.shows(Register.exclusion(state.id()), now)
                .map(held -> held.statement().body())
                .filter(Exclusion::excludes);
        return exclusion
                .map(body -> new Rejection(
                        "this node is excluded from the network: "
                                + Exclusion.parse(body).reason(),
                        "remove the cause, and ask an operator for `network include %s`".formatted(name)))
                .orElseGet(() -> new Rejection(
                        "this node's certificate expired at " + time(state.expires()),
                        "start an operator's node, which renews it; check this host's clock"));
    }

    private static Instant time(long millis) {
        return Instant.ofEpochSecond(millis / 1000);
    }
}
