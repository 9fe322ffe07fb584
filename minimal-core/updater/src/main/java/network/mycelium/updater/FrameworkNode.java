package network.mycelium.updater;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.Director;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.support.process.RestartRequest;
import network.mycelium.support.thread.BoundedFanOut;
import network.mycelium.updater.UpdatedNode.Regression;
import network.mycelium.updater.archive.ArchiveBundles;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/// The node in whose framework the updater runs. A trial compares three things with the time before it: the states of
/// the components, the health checks, and whether the node reaches another member.
///
/// It looks services up when it needs them: the manager refers to the updater, and starts it before it is a service.
final class FrameworkNode implements UpdatedNode {
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);
    /// These report the update itself, or other members.
    private static final Set<String> IGNORED_CHECKS = Set.of("components", "distribution", "network", "updater");

    /// Begins the name of something that is missing only if it is broken. Components come and go with their leases.
    private static final String REQUIRED = "the ";

    private static final String CHECK = "health check ";
    private static final String MEMBERS = REQUIRED + "connection to other members";

    private final BundleContext context;
    private final BoundedFanOut<HealthCheck, HealthCheck.Finding> findings;

    FrameworkNode(BundleContext context) {
        this(context, CHECK_TIMEOUT);
    }

    FrameworkNode(BundleContext context, Duration checkTimeout) {
        this.context = context;
        this.findings = new BoundedFanOut<>("trial health", checkTimeout, HealthCheck::look);
    }

    @Override
    public boolean isUp() {
        return context.getServiceReference(ComponentManager.class) != null
                && context.getBundle(0).getState() == Bundle.ACTIVE;
    }

    /// What a service answers; empty if it is missing.
    private <S, R> Optional<R> ask(ServiceReference<S> reference, Function<S, R> question) {
        S service = reference == null ? null : context.getService(reference);
        if (service == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(question.apply(service));
        } finally {
            context.ungetService(reference);
        }
    }

    private List<ComponentStatus> components() {
        return ask(context.getServiceReference(ComponentManager.class), ComponentManager::components)
                .orElseThrow(() -> new IllegalStateException("The component manager does not run."));
    }

    @Override
    public Optional<String> wantedVersion() {
        return components().stream()
                .filter(component -> component.name().equals(ArchiveBundles.COMPONENT))
                .map(ComponentStatus::version)
                .findFirst();
    }

    @Override
    public List<String> baseline() throws InterruptedException {
        return problems().entrySet().stream()
                .filter(subject -> subject.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public Optional<Regression> regression(List<String> baseline) throws InterruptedException {
        Map<String, String> problems = problems();
        for (String subject : baseline) {
            String problem = problems.getOrDefault(subject, subject.startsWith(REQUIRED) ? "is missing" : "");
            if (!problem.isEmpty()) {
                return Optional.of(new Regression(
                        subject + " " + problem, subject.startsWith(CHECK) || subject.startsWith(REQUIRED + CHECK)));
            }
        }
        return Optional.empty();
    }

    /// By subject; empty for one that is healthy.
    private Map<String, String> problems() throws InterruptedException {
        Map<String, String> problems = new TreeMap<>();
        Set<String> loadedBundles = new HashSet<>();
        for (ComponentStatus one : components()) {
            loadedBundles.addAll(one.bundles());
            if (!one.name().equals(ArchiveBundles.COMPONENT)) {
                boolean active = one.state() == ComponentStatus.State.ACTIVE;
                problems.put("component " + one.name(), active ? "" : "is " + one.state() + ": " + one.problem());
            }
        }
        for (ServiceReference<HealthCheck> check : checks()) {
            Bundle bundle = check.getBundle();
            Optional<String> name = ask(check, HealthCheck::name).filter(one -> !IGNORED_CHECKS.contains(one));
            if (bundle != null && name.isPresent()) {
                boolean ofCore = !loadedBundles.contains(bundle.getSymbolicName() + " " + bundle.getVersion());
                problems.merge(
                        (ofCore ? REQUIRED : "") + CHECK + name.get(),
                        ask(check, this::problem).orElse(""),
                        (first, second) -> first.isEmpty() ? second : first);
            }
        }
        ask(context.getServiceReference(Director.class), Director::nodes)
                .map(nodes -> nodes.stream().filter(Director.NodeReport::alive).count())
                .ifPresent(alive -> problems.put(MEMBERS, alive > 1 ? "" : "is lost"));
        if (Thread.interrupted()) {
            throw new InterruptedException("the health checks were cancelled");
        }
        return problems;
    }

    private Collection<ServiceReference<HealthCheck>> checks() {
        try {
            return context.getServiceReferences(HealthCheck.class, null);
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("No filter was given", e);
        }
    }

    private String problem(HealthCheck check) {
        try {
            BoundedFanOut.Answer<HealthCheck.Finding> answer =
                    findings.ask(List.of(check)).getFirst();
            return answer.value()
                    .map(finding -> finding.problems().isEmpty()
                            ? ""
                            : "reports: " + finding.problems().getFirst().problem())
                    .orElse("failed: " + answer.problem());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "was not awaited";
        }
    }

    @Override
    public void restart() {
        RestartRequest.set();
        try {
            context.getBundle(0).stop();
        } catch (BundleException e) {
            System.getLogger(FrameworkNode.class.getName()).log(Level.ERROR, "the node cannot restart", e);
        }
    }
}
