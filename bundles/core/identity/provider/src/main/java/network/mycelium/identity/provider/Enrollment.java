package network.mycelium.identity.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.JoinRelay;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity.Founding;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.charters.RequestedThreshold;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.membership.CheckedWelcome;
import network.mycelium.identity.provider.membership.JoinProtocol;
import network.mycelium.identity.provider.membership.NewNetwork;
import network.mycelium.identity.provider.membership.ShownTicket;
import network.mycelium.identity.provider.membership.Ticket;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

/// The ways into a network: founding it, joining with a ticket, entering after a decision, and recovering it with
/// recovery codes. The caller holds the monitor of the [MembershipLifecycle].
final class Enrollment {
    private static final String BEHIND_NAT =
            " If it runs behind a router, forward its port, or invite on a reachable member.";
    private static final Logger LOG = System.getLogger(Enrollment.class.getName());

    /// The last step of entering a network. It runs when this node has the charters.
    private interface Entrance {
        void run(Membership member) throws IdentityException;
    }

    private final MembershipLifecycle lifecycle;
    private final NetworkDirectory directory;
    private final Host host;
    private final Envelopes envelopes;
    private final InstantSource clock;
    private final Supplier<JoinRelay> relays;

    /// @param relays supplies null while this node cannot join through a relay
    Enrollment(
            MembershipLifecycle lifecycle,
            NetworkDirectory directory,
            Host host,
            Envelopes envelopes,
            InstantSource clock,
            Supplier<JoinRelay> relays) {
        this.lifecycle = lifecycle;
        this.directory = directory;
        this.host = host;
        this.envelopes = envelopes;
        this.clock = clock;
        this.relays = relays;
    }

    Founding init(String name, boolean recovery, OptionalInt threshold, String founder) throws IdentityException {
        if (threshold.isEmpty()) {
            return create(name, recovery, founder);
        }
        byte[] body;
        try {
            body = RequestedThreshold.body(threshold.getAsInt());
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, e.getMessage() + ".", e);
        }
        Founding founding = create(name, recovery, founder);
        try {
            lifecycle
                    .require()
                    .signer()
                    .publish(RequestedThreshold.REGISTER, body, ChronoUnit.CENTURIES.getDuration(), "say");
        } catch (IdentityException e) {
            // The user has not seen the recovery codes.
            lifecycle.end();
            throw e;
        }
        return founding;
    }

    private Founding create(String name, boolean recovery, String founder) throws IdentityException {
        lifecycle.checkFree();
        try {
            NewNetwork founded = NewNetwork.make(name, founder, Key.of(envelopes.self()), clock.instant(), recovery);
            directory.create();
            directory.writeGenesis(founded.genesis());
            return new Founding(found(name, founder), founded.codes());
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, e.getMessage() + ".", e);
        } catch (IOException e) {
            throw directory.failure(e);
        }
    }

    /// All or nothing, because the charter could never be amended without the recovery codes.
    private Network found(String name, String founder) throws IOException, IdentityException {
        boolean done = false;
        try {
            Membership member = lifecycle.begin();
            member.administration().certifyFounder(founder);
            member.audit()
                    .append(
                            clock.instant(),
                            "init",
                            name + " " + member.network().id());
            done = true;
            return member.network();
        } finally {
            if (!done) {
                lifecycle.end();
            }
        }
    }

    Network join(String text, String name) throws IdentityException {
        lifecycle.checkFree();
        ShownTicket shown = ShownTicket.read(envelopes, text);
        Ticket ticket = shown.ticket();
        JoinProtocol.Welcome welcome = askIssuer(ticket, shown.text(), name);
        try {
            directory.create();
            CheckedWelcome.check(welcome, ticket, new NodeSigner(envelopes), clock)
                    .keep(directory.path());
            // Before the genesis document, so that a node that is killed here can reconnect.
            directory.writeIssuer(ticket);
            directory.writeGenesis(welcome.genesis());
            Membership member = lifecycle.begin();
            member.audit().append(clock.instant(), "join", member.network().name() + " by " + ticket.issuer());
            connectTo(ticket);
            return member.network();
        } catch (IOException e) {
            throw directory.failure(e);
        }
    }

    private JoinProtocol.Welcome askIssuer(Ticket ticket, String text, String name) throws IdentityException {
        JoinRelay relay = ticket.relayPass().length == 0 ? null : relays.get();
        // Membership is proven when a connection opens, so the member needs new ones, also to the relays.
        try (Connection connection = relay == null
                ? host.connect(ticket.issuer(), ticket.addresses())
                : relay.connect(ticket.issuer(), ticket.addresses(), ticket.relayPass())) {
            return JoinProtocol.ask(connection, text, name);
        } catch (IOException e) {
            throw new IdentityException(
                    Kind.UNREACHABLE,
                    "The ticket's issuer is unreachable: %s. Start that node and retry.%s"
                            .formatted(e.getMessage(), relay == null ? BEHIND_NAT : ""),
                    e);
        } finally {
            ticket.addresses().stream()
                    .filter(Multiaddr::isRelayed)
                    .flatMap(address -> address.value(Multiaddr.Protocol.P2P).stream())
                    .forEach(peer -> host.disconnect(PeerId.parse(peer)));
        }
    }

    private void connectTo(Ticket ticket) {
        try {
            host.connect(ticket.issuer(), ticket.addresses());
        } catch (IOException e) {
            // This node has joined, and keeps dialling the members that it knows.
            LOG.log(Level.WARNING, "cannot reconnect to the ticket''s issuer: {0}", e.getMessage());
        }
    }

    Network recover(byte[] genesis, Multiaddr address, String name, List<String> codes) throws IdentityException {
        return enter(genesis, address, member -> {
            member.sync().complete();
            // The lost operator's statements stay in effect. They arrive with the next sync and can be listed then.
            var proposal = member.charters().propose(new Charters.Change.Add(name, envelopes.self(), true), codes);
            if (proposal.missing() > 0) {
                throw new IdentityException(
                        Kind.DENIED,
                        "%d more signatures are missing: provide more recovery codes.".formatted(proposal.missing()));
            }
            agrees(member, address);
        });
    }

    Network enter(byte[] genesis, Multiaddr address) throws IdentityException {
        return enter(genesis, address, member -> {
            if (!member.isMember()) {
                throw new IdentityException(
                        Kind.DENIED,
                        ("%s does not list this node (%s) as a member. Join with a ticket, or ask an operator"
                                        + " for `network admit`.")
                                .formatted(address, envelopes.self()));
            }
        });
    }

    private Network enter(byte[] genesis, Multiaddr address, Entrance entrance) throws IdentityException {
        lifecycle.checkFree();
        if (address.peer().isEmpty()) {
            throw new IdentityException(
                    Kind.INVALID, "Invalid address %s: expected it to end in /p2p/ID.".formatted(address));
        }
        CheckedWelcome.genesis(genesis);
        boolean done = false;
        try {
            directory.create();
            directory.writeGenesis(genesis);
            Membership member = lifecycle.begin();
            // A member sends its charters even if it refuses this node. Amending an old charter would cause a fork.
            if (!agrees(member, address)) {
                throw new IdentityException(
                        Kind.UNREACHABLE,
                        "%s sent no charters. Check that it is running and belongs to this network."
                                .formatted(address));
            }
            entrance.run(member);
            done = true;
            return member.network();
        } catch (IOException e) {
            throw directory.failure(e);
        } finally {
            if (!done && lifecycle.current().isPresent()) {
                lifecycle.end();
            }
        }
    }

    /// Connects to the address, and returns whether both nodes follow the same charters now.
    private boolean agrees(Membership member, Multiaddr address) {
        long before = member.proof().agreements();
        try {
            host.connect(address.peer().orElseThrow(), List.of(address.withoutPeer()));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "{0}: {1}", address, e.getMessage());
        }
        return member.proof().agreements() > before;
    }
}
