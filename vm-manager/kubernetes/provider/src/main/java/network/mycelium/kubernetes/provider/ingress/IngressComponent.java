package network.mycelium.kubernetes.provider.ingress;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.kubernetes.core.api.ObjectApi;
import network.mycelium.kubernetes.core.ingress.IngressController;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.ObjectStore;
import network.mycelium.kubernetes.provider.workload.Election;
import network.mycelium.libp2p.Host;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Runs the [IngressController] on the elected operator node. Without Ingresses there is no election, and it sleeps.
@Component(immediate = true, service = HealthCheck.class)
public final class IngressComponent implements HealthCheck {
    private static final Duration RETRY = Duration.ofSeconds(5);
    /// Renews the Events that have expired.
    private static final Duration REFRESH = Duration.ofMinutes(5);

    private static final Duration SPACING = Duration.ofMillis(200);
    private static final int MAX_PROBLEMS = 10;

    private final ObjectStore store;
    private final Election election;
    private final IngressController controller;
    private final ControlLoop loop = ControlLoop.adaptive("kubernetes-ingress", RETRY, this::pass);
    private final Runnable stopListening;
    private volatile Optional<String> failure = Optional.empty();

    @Activate
    public IngressComponent(
            @Reference ObjectStore store,
            @Reference ObjectApi api,
            @Reference ControllerWrites writes,
            @Reference Coordination coordination,
            @Reference Host host) {
        this.store = store;
        election = new Election(coordination, "ingress", host.id().toString());
        controller = new IngressController(api, writes, Clock.systemUTC());
        stopListening = store.listen(change -> {
            if (IngressController.isRelevant(change)) {
                loop.wakeSpaced(SPACING);
            }
        });
        loop.start();
    }

    private Duration pass() throws CoordinationException {
        failure = Optional.empty();
        boolean isIdle = controller.isIdle();
        if (isIdle || !store.isWritable()) {
            election.close();
            return isIdle ? ControlLoop.UNTIL_WOKEN : RETRY;
        }
        if (!election.isWon() && !election.campaign()) {
            return SPACING;
        }
        try {
            controller.pass();
            return REFRESH;
        } catch (StatusException e) {
            failure = Optional.of(String.valueOf(e.getMessage()));
            throw e;
        }
    }

    @Override
    public String name() {
        return "ingress";
    }

    @Override
    public Finding look() {
        if (controller.isIdle()) {
            return new Finding("no Ingress exists", List.of());
        }
        // Other nodes cannot read Secrets, and would report them as missing.
        if (!store.isWritable()) {
            return new Finding("operator nodes report it", List.of());
        }
        List<String> found = new ArrayList<>(controller.problems());
        failure.ifPresent(why -> found.addFirst("Traefik is not up to date: " + why));
        return new Finding(
                "served by Traefik",
                found.stream()
                        .limit(MAX_PROBLEMS)
                        .map(problem ->
                                new Problem(TerminalText.line(problem), "Check the object with `kubectl describe`."))
                        .toList());
    }

    @Deactivate
    void close() throws InterruptedException {
        stopListening.run();
        loop.cancel();
        loop.join();
        election.close();
    }
}
