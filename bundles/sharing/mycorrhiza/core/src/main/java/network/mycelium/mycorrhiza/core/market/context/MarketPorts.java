package network.mycelium.mycorrhiza.core.market.context;

import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.RequestStatus;

/// Everything that a [MarketNode] needs from outside. The node calls the ports on its caller's thread. A port never
/// calls back into the node, and does not wait for the network.
///
/// @param clock the wall clock, so that a suspension shows as a jump; it may also step back
/// @param random the source of IDs
/// @param envelopes signs as this node, and verifies others' signatures
public record MarketPorts(
        InstantSource clock,
        RandomGenerator random,
        Envelopes envelopes,
        Transport transport,
        Inventory inventory,
        Store store,
        Events events) {
    /// Carries one-way messages to other members. It may lose, repeat and reorder them.
    @FunctionalInterface
    public interface Transport {
        /// Sends a message, which the recipient passes to [MarketNode#receive]. The recipient is never this node.
        void send(PeerId to, byte[] message);
    }

    /// The node's one inventory, which other components also use. The market counts job slots itself.
    public interface Inventory {
        /// What nobody has reserved.
        Amounts free();

        /// Reserves all the amounts or nothing.
        ///
        /// @return the reason for a refusal; empty on success
        Optional<String> reserve(String grant, PeerId requester, Amounts amounts);

        /// Releases a reservation. The node calls it once for each successful [#reserve].
        void release(String grant);
    }

    /// Stores the offer, the open requests and the receipts. Writes may become durable later, in their order.
    public interface Store {
        /// All entries. The node calls it once, when it is created.
        Map<String, byte[]> load();

        /// Adds or replaces an entry. A key has at most 200 ASCII characters.
        void put(String key, byte[] value);

        /// Removes an entry, if it exists.
        void remove(String key);
    }

    /// Receives what happens in the market.
    public interface Events {
        /// A request of this node was created, or changed its state.
        void requestChanged(RequestStatus request);

        /// A grant started or ended. The provider releases its reservation after the event for the end.
        void grantChanged(GrantEvent event);

        /// This node observed a fault of another member.
        void misconduct(PeerId member, Misconduct kind, String detail);
    }
}
