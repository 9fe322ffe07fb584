package network.mycelium.identity.provider.statements;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.NetworkIdentity.ProvenMembers;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.state.MemberState;
import network.mycelium.identity.core.store.DocumentStore;
import network.mycelium.identity.core.wire.SignatureCheck;
import network.mycelium.identity.provider.view.CharterView;
import network.mycelium.identity.provider.view.MemberView;
import network.mycelium.libp2p.PeerId;

/// Proves who some peers are, in the format of a [StatementProof].
public final class MemberProofs {
    /// A proof is judged without a clock, so that it stays valid after its certificates expire.
    private static final long NO_TIME = 0;

    private MemberProofs() {}

    public static byte[] prove(DocumentStore store, Collection<PeerId> peers) {
        List<byte[]> items = new ArrayList<>(StatementProof.charters(store));
        var view = new MemberView(store.holding(), NO_TIME);
        for (PeerId peer : peers) {
            String id = view.state(peer).map(MemberState::id).orElseGet(peer::toString);
            store.holding()
                    .holds(Register.member(id))
                    .ifPresent(held -> items.addAll(StatementProof.items(store, held)));
            // The first credential is the certificate again.
            store.credentials(id).stream().skip(1).forEach(items::add);
        }
        return new StatementProof(store.genesis().bytes(), Register.member(""), items).toBytes();
    }

    /// @throws IdentityException INVALID if the proof is malformed or forged
    public static ProvenMembers verify(byte[] proof, SignatureCheck signatures, InstantSource clock)
            throws IdentityException {
        DocumentStore store = StatementProof.parse(proof).load(signatures, clock);
        List<MemberStatus> statuses = new MemberView(store.holding(), NO_TIME).statuses();
        return new ProvenMembers(
                CharterView.network(store.genesis()),
                statuses.stream().map(MemberStatus::member).toList());
    }
}
