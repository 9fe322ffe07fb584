package network.mycelium.kubernetes.provider.stream;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import network.mycelium.containers.LogOptions;
import network.mycelium.containers.ReplicaHandle;
import network.mycelium.containers.Replicas;
import network.mycelium.https.Exchange;
import network.mycelium.https.TokenGrant;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.NetworkIdentity.Deed;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.workload.PodReplicas;
import network.mycelium.kubernetes.provider.server.PodStreams;
import network.mycelium.kubernetes.provider.stream.CommandSession.Channels;
import network.mycelium.support.thread.Uninterruptible;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Connects the streams of a pod to its replica, on whichever node it runs. Every session that can change the pod is
/// recorded in the audit log.
@Component
public final class ReplicaStreams implements PodStreams {
    static final String TOO_MANY = "too many concurrent logs, sessions and forwarded connections; try again later";

    private static final Logger LOG = System.getLogger(ReplicaStreams.class.getName());
    private static final int MAX_STREAMS = 512;

    private final Replicas replicas;
    private final NetworkIdentity identity;
    private final Semaphore slots;

    @Activate
    public ReplicaStreams(@Reference Replicas replicas, @Reference NetworkIdentity identity) {
        this(replicas, identity, new Semaphore(MAX_STREAMS));
    }

    ReplicaStreams(Replicas replicas, NetworkIdentity identity, Semaphore slots) {
        this.replicas = replicas;
        this.identity = identity;
        this.slots = slots;
    }

    @Override
    public void serve(String subresource, JsonObject pod, Exchange exchange) throws IOException {
        if (!slots.tryAcquire()) {
            throw new StatusException(429, "TooManyRequests", TOO_MANY);
        }
        var request = new StreamRequest(exchange);
        try {
            switch (subresource) {
                case "log" -> log(request, PodContainer.of(pod, request.text("container")));
                case "exec" -> exec(request, PodContainer.of(pod, request.text("container")));
                case "attach" -> attach(request, PodContainer.of(pod, request.text("container")));
                case "portforward" -> forward(request, PodContainer.first(pod));
                default -> throw StatusException.unknownResource();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The request was cancelled.");
        } finally {
            slots.release();
        }
    }

    private void log(StreamRequest request, PodContainer container) throws IOException, InterruptedException {
        new LogStream(request, container, Instant.now()).serve(replica(container));
    }

    private void exec(StreamRequest request, PodContainer container) throws IOException, InterruptedException {
        List<String> command = request.exchange().parameters("command");
        if (command.isEmpty() || command.getFirst().isEmpty()) {
            throw StatusException.badRequest("you must specify at least one command for the container");
        }
        Channels channels = Channels.of(request);
        ReplicaHandle replica = running(container);
        new CommandSession(channels, request.upgrade(CommandSession.PROTOCOLS))
                .run(
                        (in, out, error, terminal) -> channels.tty()
                                ? replica.exec(command, in, out, terminal)
                                : replica.exec(command, in, out, error),
                        // The arguments may be secret.
                        audit(request, "exec", container, ": " + command.getFirst()));
    }

    private void attach(StreamRequest request, PodContainer container) throws IOException, InterruptedException {
        Channels channels = Channels.of(request);
        ReplicaHandle replica = running(container);
        new CommandSession(channels, request.upgrade(CommandSession.PROTOCOLS))
                .run(
                        (in, out, _, _) -> {
                            if (channels.stdin() && container.spec().isTrue("stdin")) {
                                replica.attach(in, out);
                            } else {
                                replica.logs(new LogOptions(0, Optional.empty(), true), out);
                            }
                            return 0;
                        },
                        audit(request, "attach", container, ""));
    }

    private void forward(StreamRequest request, PodContainer container) throws IOException {
        running(container);
        var session =
                new PortForwardSession(request.upgrade(PortForwardSession.PROTOCOLS), () -> replica(container), slots);
        audit(request, "port-forward", container, "");
        session.run();
    }

    private ReplicaHandle running(PodContainer container) {
        if (container.hasEnded()) {
            throw container.unavailable();
        }
        return replica(container);
    }

    private ReplicaHandle replica(PodContainer container) {
        try {
            return PodReplicas.selector(container.pod(), container.name())
                    .filter(selector -> namespaceOf(selector).equals(Metadata.namespace(container.pod())))
                    .flatMap(selector -> replicas.find(selector).stream().findFirst())
                    .orElseThrow(container::unavailable);
        } catch (UncheckedIOException e) {
            throw StatusException.unavailable(e.getMessage());
        }
    }

    /// The caller's access was checked for the pod's namespace, so no annotation may lead out of it.
    private static String namespaceOf(String selector) {
        String[] deployment = selector.split("[/+]", 2)[0].split("\\.", 2);
        return deployment.length == 2 ? deployment[1] : "default";
    }

    /// Records the start of a session.
    ///
    /// @return records its outcome
    private Consumer<String> audit(StreamRequest request, String verb, PodContainer container, String detail) {
        String token = request.exchange().grant().map(TokenGrant::name).orElseThrow();
        String what = "%s %s%s".formatted(verb, ObjectKey.of(container.pod()), detail);
        // A client that disconnects interrupts its thread, which would abort the write.
        Consumer<String> log = outcome ->
                Uninterruptible.run("kubernetes-audit", () -> note(new Deed(token, "", "kubernetes", what, outcome)));
        log.accept("started");
        return log;
    }

    private void note(Deed deed) {
        try {
            identity.note(deed);
        } catch (IdentityException e) {
            LOG.log(Level.WARNING, "A session in a pod is missing from the audit log: {0}", e.getMessage());
        }
    }
}
