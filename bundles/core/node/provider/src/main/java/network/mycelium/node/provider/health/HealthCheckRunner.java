package network.mycelium.node.provider.health;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.health.HealthCheck.Finding;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.node.provider.ask.ServiceFanOut;
import network.mycelium.node.provider.ask.Texts;
import network.mycelium.node.provider.settings.Settings;
import network.mycelium.support.deadline.LoadAdjustedClock;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Asks all health checks, each for a bounded time: those of the node itself, and those that bundles bring. It takes no
/// other bundle for granted, so that it is there when all else is broken.
@Component(service = HealthCheckRunner.class)
public final class HealthCheckRunner {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final int MAX_PROBLEMS = 100;

    /// What a check found.
    public record Result(String check, Finding finding) {}

    private final BundleContext context;
    private final Settings settings;
    private final ServiceFanOut<HealthCheck, Result> fanOut;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile Collection<HealthCheck> brought = List.of();

    /// Guarded by this. The same ones each time, for one that hangs is known by itself.
    private List<HealthCheck> own;

    @Activate
    public HealthCheckRunner(BundleContext context, @Reference Settings settings) {
        this(context, settings, LIMIT);
    }

    HealthCheckRunner(BundleContext context, Settings settings, Duration limit) {
        this.context = context;
        this.settings = settings;
        this.fanOut = new ServiceFanOut<>(
                context, HealthCheck.class, limit, check -> new Result(Texts.cut(check.name()), bounded(check.look())));
    }

    private static Finding bounded(Finding finding) {
        List<Problem> problems = new ArrayList<>();
        finding.problems().stream()
                .limit(MAX_PROBLEMS)
                .forEach(one -> problems.add(new Problem(Texts.reason(one.problem()), Texts.reason(one.remedy()))));
        int more = finding.problems().size() - MAX_PROBLEMS;
        if (more > 0) {
            problems.add(new Problem(
                    "%d more problems of this check are not shown".formatted(more),
                    "fix those above, then run `node health` again"));
        }
        return new Finding(Texts.reason(finding.detail()), problems);
    }

    /// Made when they are first asked: a boot loads no class of theirs.
    private synchronized List<HealthCheck> own() {
        if (own == null) {
            own = List.of(
                    new BundlesCheck(context, new LoadAdjustedClock()),
                    new HeapCheck(),
                    new HomeCheck(Path.of(context.getProperty("mycelium.home"))),
                    new SettingsCheck(settings));
        }
        return own;
    }

    /// Whether the node is still starting its bundles.
    boolean isStarting() {
        return BundlesCheck.isBooting(context);
    }

    /// What all checks find now, in the order of their names. One that fails or hangs is a problem, and keeps no other
    /// up. While the node starts, only its own checks run: the others would miss what is still to come.
    public List<Result> results() throws InterruptedException {
        if (isStarting()) {
            return results(own());
        }
        return results(Stream.concat(own().stream(), List.copyOf(brought).reversed().stream())
                .toList());
    }

    List<Result> results(List<HealthCheck> checks) throws InterruptedException {
        List<Result> results = new ArrayList<>();
        for (var answer : fanOut.ask(checks)) {
            results.add(answer.value()
                    .orElseGet(() -> new Result(
                            answer.bundle(),
                            new Finding(
                                    "",
                                    List.of(new Problem(
                                            "a health check of %s gives none: %s"
                                                    .formatted(answer.bundle(), answer.problem()),
                                            "see `node log --level ERROR`"))))));
        }
        results.sort(Comparator.comparing(Result::check));
        return results;
    }
}
