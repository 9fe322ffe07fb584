package network.mycelium.containers.network.endpoint;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.EndpointPolicy.Failover;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServicePort.Protocol;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.network.choose.Chooser;

/// One service on this node: finds a replica for each client, and looks after its connections.
///
/// Threading: thread-safe. [#reach] and [#carry] take as long as a connection does.
final class ServiceEndpoint {
    /// A service without new connections for so long is not in use, and nobody looks at its replicas.
    private static final long USED = TimeUnit.MINUTES.toNanos(1);

    /// A client's connection to a replica.
    ///
    /// @param reset ends it at once
    private record Link(Replica replica, Runnable reset) {}

    /// Opens a connection to a replica.
    ///
    /// @param <T> what leads to it
    interface Dial<T> {
        /// @throws Refused if no other replica would take it either
        /// @throws IOException if it does not take the connection in time
        T dial(ServiceView service, Replica replica, ClientRequest request) throws IOException;
    }

    private final Common common;
    private final Chooser chooser;
    private final Runnable onUse;
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private final LongAdder failures = new LongAdder();
    private volatile long used = System.nanoTime() - USED;
    private long looked = System.nanoTime();
    private long changes;

    /// @param onUse called for each client, after which [#look] is needed again
    ServiceEndpoint(Common common, ServiceView service, Runnable onUse) {
        this.onUse = onUse;
        this.common = common;
        this.chooser = new Chooser(common.settings().node(), service);
    }

    ServiceView service() {
        return chooser.service();
    }

    /// @throws IOException if it has no such port
    ServicePort port(int port, Protocol protocol) throws IOException {
        return service()
                .route(port, protocol)
                .orElseThrow(() ->
                        new IOException("%s has no port %d".formatted(service().key(), port)));
    }

    int open() {
        return links.size();
    }

    /// Connections that found no replica.
    long failures() {
        return failures.sum();
    }

    void update(ServiceView service) {
        chooser.update(service);
        changed();
        if (service.policy().failover() == Failover.IMMEDIATE) {
            reset(link -> !chooser.serves(link.replica()));
        }
    }

    void lost(String node) {
        chooser.lost(node);
        reset(link -> link.replica().node().equals(node));
        changed();
    }

    void returned(String node) {
        chooser.returned(node);
        changed();
    }

    /// Ends all connections.
    void close() {
        reset(link -> true);
        changed();
    }

    private void reset(Predicate<Link> which) {
        links.stream().filter(which).forEach(link -> link.reset().run());
    }

    private synchronized void changed() {
        changes++;
        notifyAll();
    }

    private synchronized long changes() {
        return changes;
    }

    /// Waits until the replicas are others than they were, for a time at most.
    private synchronized void awaitChange(long since, Duration limit) throws IOException {
        long end = System.nanoTime() + limit.toNanos();
        try {
            for (long left = limit.toNanos(); changes == since && left > 0; left = end - System.nanoTime()) {
                wait(left / 1_000_000, (int) (left % 1_000_000));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while waiting for a replica", e);
        }
    }

    /// Finds a replica, as the service's policy says. Waits while there is none.
    ///
    /// @throws Refused if the client may not
    /// @throws IOException if no replica could be reached in all tries
    <T> Reached<T> reach(ClientRequest request, Dial<T> dial) throws IOException {
        if (!admits(request.source())) {
            throw new Refused(
                    "Access to %s is denied for this client".formatted(service().key()));
        }
        used = System.nanoTime();
        onUse.run();
        IOException last =
                new IOException("%s has no ready replica".formatted(service().key()));
        for (int round = 0; ; round++) {
            long before = changes();
            EndpointPolicy policy = service().policy();
            Set<Replica> tried = denied(request.source());
            int denied = tried.size();
            for (Optional<Replica> next; (next = next(request, tried)).isPresent(); tried.add(next.get())) {
                try {
                    return reach(next.get(), request, policy, dial);
                } catch (Refused e) {
                    throw e;
                } catch (IOException e) {
                    last = e;
                }
            }
            if (tried.size() > denied && !service().declares(request.port())) {
                // Nothing listens on that port, which is no failure of the service.
                throw last;
            }
            if (round >= policy.retries()) {
                failures.increment();
                throw last;
            }
            awaitChange(before, policy.retryDelay());
        }
    }

    private boolean admits(Access.Source source) {
        ServiceView service = service();
        return service.replicas().isEmpty()
                ? service.access().allows(source)
                : service.replicas().stream().anyMatch(replica -> service.allows(source, replica));
    }

    private Set<Replica> denied(Access.Source source) {
        ServiceView service = service();
        return service.replicas().stream()
                .filter(replica -> !service.allows(source, replica))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private Optional<Replica> next(ClientRequest request, Set<Replica> tried) {
        if (request.replica().isPresent()) {
            return chooser.at(request.replica().get(), tried);
        }
        return request.source().published()
                ? chooser.nextAnywhere(request.port().name(), tried)
                : chooser.next(request.port().name(), tried);
    }

    private <T> Reached<T> reach(Replica replica, ClientRequest request, EndpointPolicy policy, Dial<T> dial)
            throws IOException {
        int more = policy.failover() == Failover.WAIT_AND_RETRY ? policy.retries() : 0;
        while (true) {
            long before = changes();
            try {
                return new Reached<>(replica, measured(replica, request, dial));
            } catch (Refused e) {
                throw e;
            } catch (IOException e) {
                failed(replica, request);
                if (more-- == 0 || !service().declares(request.port()) || !chooser.serves(replica)) {
                    throw e;
                }
                awaitChange(before, policy.retryDelay());
            }
        }
    }

    private <T> T measured(Replica replica, ClientRequest request, Dial<T> dial) throws IOException {
        long begin = System.nanoTime();
        T end = dial.dial(service(), replica, request);
        chooser.measured(replica, System.nanoTime() - begin);
        return end;
    }

    /// A replica did not answer a client. That counts against it only on a declared port.
    void failed(Replica replica, ClientRequest request) {
        if (service().declares(request.port())) {
            chooser.failed(replica);
        }
    }

    /// Keeps an eye on a connection to a replica for as long as it lasts.
    ///
    /// @param reset ends it at once; may come from any thread, and more than once
    /// @param copying returns when it has ended
    void carry(Replica replica, Runnable reset, Runnable copying) {
        Runnable closed = chooser.opened(replica);
        var link = new Link(replica, reset);
        links.add(link);
        try {
            if (!chooser.mayStayOpen(replica)) {
                // It was lost while it took the connection, and nobody saw that one.
                reset.run();
            }
            copying.run();
        } finally {
            links.remove(link);
            closed.run();
        }
    }

    /// Called often: looks at the health of its replicas when it is time, if anybody uses the service.
    ///
    /// @return whether the service is in use
    boolean look() {
        long now = System.nanoTime();
        if (now - looked >= service().policy().healthInterval().toNanos() && now - used < USED) {
            looked = now;
            checkHealth();
        }
        return now - used < USED;
    }

    /// Looks at each replica that new connections may go to, so that one that failed comes back.
    private void checkHealth() {
        Optional<ServicePort> port = service().ports().stream()
                .filter(each -> each.protocol() == Protocol.TCP)
                .findFirst();
        for (Replica replica : chooser.candidates()) {
            if (port.isEmpty() || replica.isImported()) {
                chooser.forgive(replica);
            } else {
                Thread.ofVirtual().name("endpoint-health").start(() -> check(replica, port.get()));
            }
        }
    }

    private void check(Replica replica, ServicePort port) {
        var self = new InetSocketAddress(service().address(), 0);
        var source = new Access.Source(common.settings().node(), "", true);
        try {
            measured(replica, new ClientRequest(port, Optional.empty(), source, self), common.dialer()::connection)
                    .close();
        } catch (Refused e) {
            // Its node answers, and does not let this one look.
            chooser.forgive(replica);
        } catch (IOException e) {
            chooser.failed(replica);
        }
    }
}
