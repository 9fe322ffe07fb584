package network.mycelium.mycorrhiza.market;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/// Shares this node's spare capacity, and requests that of other members. A service while the node belongs to a
/// network. Thread-safe.
///
/// Terms, the paused state and open requests survive a restart. Grants do not: their requests wait again.
///
/// The market moves the three [types][ResourceType] whose mechanism is a grant. The other five are knowledge records,
/// which the service `Propagation` of the component `mesh` sends and fetches.
///
/// ```java
/// String id = market.request(ResourceRequest.of(Amounts.of(4, 8192), Duration.ofHours(2))).id();
/// Grant grant = market.awaitGrant(id, Duration.ofMinutes(5));
/// ```
@ProviderType
public interface Market {
    /// Offers capacity, and replaces the earlier terms. Measures the CPU for a fraction of a second.
    ///
    /// @throws MarketException if the host has less, the settings define the offer, or the node may not take part
    OfferStatus share(OfferTerms terms) throws MarketException;

    /// Withdraws the offer and ends the grants that this node provides.
    ///
    /// @throws MarketException if the node shares nothing, or if its settings define the offer
    void unshare() throws MarketException;

    /// Ends the grants that this node provides, and gives no further ones until [#resume].
    ///
    /// @throws MarketException if the node shares nothing
    void pause() throws MarketException;

    /// Ends a pause.
    ///
    /// @throws MarketException if the node shares nothing
    void resume() throws MarketException;

    /// Queues a request for capacity, and returns without waiting for the broker.
    ///
    /// @throws MarketException if the node has too many open requests, or may not take part
    /// @throws IllegalArgumentException if the deadline has passed
    RequestStatus request(ResourceRequest request) throws MarketException;

    /// As [#request(ResourceRequest)], for a grant in which the provider runs a job. The request's duration is the
    /// job's time limit.
    RequestStatus request(ResourceRequest request, Job job) throws MarketException;

    /// Waits until a request is granted.
    ///
    /// @return the grant, which may have ended already
    /// @throws MarketException if the request is unknown, ends without a grant, or still waits after the timeout
    Grant awaitGrant(String request, Duration timeout) throws MarketException, InterruptedException;

    /// Waits until a request has reached a final state.
    ///
    /// @throws MarketException if the request is unknown, or is still open after the timeout
    RequestStatus awaitEnd(String request, Duration timeout) throws MarketException, InterruptedException;

    /// Withdraws a request and releases its grant. A request that has ended stays as it is.
    ///
    /// @throws MarketException if the request is unknown
    RequestStatus cancel(String request) throws MarketException;

    /// Lets a request's grants outlast a partition or a pause, because restarting their work costs more than waiting.
    /// Both sides then keep a grant for as long again as it has lasted, and for at most 30 minutes.
    /// A provider that has
    /// restarted, or is of an earlier release, ends it as usual. Does nothing if the request is not
    /// open, and does not
    /// survive a restart.
    ///
    /// @since 1.1
    default void retain(String request) {}

    /// A request of this node, if it is open or ended recently.
    Optional<RequestStatus> find(String request);

    /// This node's open and recently ended requests, the oldest first. Does not use the network.
    List<RequestStatus> requests();

    /// The active grants that this node holds or provides. Does not use the network.
    List<Grant> grants();

    /// Fetches the offers of all members from the broker.
    ///
    /// @throws MarketException if the broker does not respond
    List<OfferStatus> offers() throws MarketException;

    /// Fetches the usage of all members from the broker.
    ///
    /// @throws MarketException if the broker does not respond
    List<MemberUsage> usage() throws MarketException;

    /// This node's part in the market. Does not use the network.
    MarketStatus status();

    /// Calls a listener whenever a request of this node changes its state. Calls do not overlap, and the listener
    /// returns quickly.
    ///
    /// @return closing it removes the listener
    AutoCloseable listen(Consumer<RequestStatus> listener);
}
