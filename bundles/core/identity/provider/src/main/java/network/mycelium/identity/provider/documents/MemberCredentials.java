package network.mycelium.identity.provider.documents;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.state.MemberState;
import network.mycelium.identity.core.store.DocumentStore;
import network.mycelium.identity.provider.view.MemberView;
import network.mycelium.identity.provider.view.Rejection;
import network.mycelium.libp2p.PeerId;

/// Selects the documents that prove or refute a membership. The caller holds the lock of the store.
final class MemberCredentials {
    private static final Logger LOG = System.getLogger(MemberCredentials.class.getName());

    private final DocumentStore store;
    private final NetworkState state;
    private final PeerId self;
    /// This node's first peer id. It is stored, because a revocation names no later key and outranks the certificate.
    private String ownId;

    MemberCredentials(DocumentStore store, NetworkState state, PeerId self) {
        this.store = store;
        this.state = state;
        this.self = self;
        this.ownId = state.memberId().orElse(self.toString());
        noteOwnId();
    }

    void noteOwnId() {
        Optional<String> id = new MemberView(store.holding(), 0).state(self).map(MemberState::id);
        if (id.isPresent() && !id.get().equals(ownId)) {
            ownId = id.get();
            try {
                state.memberId(ownId);
            } catch (IOException e) {
                LOG.log(Level.WARNING, "this node''s first peer id cannot be stored: {0}", e.getMessage());
            }
        }
    }

    Optional<Rejection> rejection(long now) {
        return Rejection.of(store.holding(), now, self, ownId);
    }

    List<byte[]> of(PeerId peer, long now) {
        return new MemberView(store.holding(), now)
                .state(peer)
                .map(member -> store.credentials(member.id()))
                .orElse(List.of());
    }

    List<byte[]> verdictOn(String id) {
        List<byte[]> items = new ArrayList<>(store.credentials(id));
        Stream.of(Register.member(id), Register.exclusion(id))
                .flatMap(register -> store.holding().holds(register).stream())
                .flatMap(held -> store.item(held.document().hash()).stream())
                .forEach(items::add);
        return items;
    }

    List<byte[]> own(long now) {
        List<byte[]> credentials = of(self, now);
        return credentials.isEmpty() ? verdictOn(ownId) : credentials;
    }
}
