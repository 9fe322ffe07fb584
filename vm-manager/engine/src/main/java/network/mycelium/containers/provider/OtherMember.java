package network.mycelium.containers.provider;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import network.mycelium.containers.images.members.Member;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.Access;

/// A member that may have images, reached by the connection that there is.
record OtherMember(Host host, NetworkIdentity identity, PeerId peer) implements Member {
    /// One that is silent for longer is not waited for.
    static final Duration SILENCE = Duration.ofSeconds(30);

    /// All that live, but for this node.
    static List<OtherMember> all(Host host, NetworkIdentity identity, Presence presence) {
        return presence.present().stream()
                .map(Presence.Present::peer)
                .filter(peer -> !peer.equals(host.id()))
                .map(peer -> new OtherMember(host, identity, peer))
                .toList();
    }

    /// Names of the other operators that are not among [#all].
    static List<String> unreachableOperators(Host host, NetworkIdentity identity, Presence presence) {
        List<OtherMember> present = all(host, identity, presence);
        return identity.memberStatuses().stream()
                .filter(status -> status.state() == MemberStatus.State.MEMBER)
                .map(status -> new OtherMember(host, identity, status.member().peer()))
                .filter(one -> one.isOperator() && !one.peer().equals(host.id()) && !present.contains(one))
                .map(OtherMember::toString)
                .toList();
    }

    @Override
    public boolean isOperator() {
        return identity.hasAccess(peer, Access.FULL);
    }

    @Override
    public Link open() throws IOException {
        Stream stream = host.open(peer, PROTOCOL);
        stream.timeout(SILENCE);
        return new Link() {
            private final InputStream in = stream.input();
            private final OutputStream out = stream.output();

            @Override
            public InputStream in() {
                return in;
            }

            @Override
            public OutputStream out() {
                return out;
            }

            @Override
            public void close() {
                stream.close();
            }
        };
    }

    @Override
    public String toString() {
        return identity.member(peer).map(member -> member.name()).orElseGet(peer::brief);
    }
}
