package network.mycelium.identity.provider;

import java.time.InstantSource;
import java.util.function.Supplier;
import network.mycelium.identity.JoinRelay;
import network.mycelium.identity.QuorumEngine;
import network.mycelium.identity.provider.presence.PresenceSettings;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PubSub;
import network.mycelium.libp2p.Sealing;

/// What a membership needs from the node.
///
/// @param engines supplies null while this node has no consensus engine
/// @param relays supplies null while this node cannot join through a relay
record NodeServices(
        Host host,
        PubSub pubSub,
        Envelopes envelopes,
        Sealing sealing,
        InstantSource clock,
        Supplier<PresenceSettings> settings,
        Supplier<QuorumEngine> engines,
        Supplier<JoinRelay> relays) {}
