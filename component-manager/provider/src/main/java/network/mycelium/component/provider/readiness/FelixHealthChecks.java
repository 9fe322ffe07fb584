package network.mycelium.component.provider.readiness;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import network.mycelium.component.provider.framework.BundleTraits;
import network.mycelium.component.provider.readiness.Verdict.Kind;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

/// Runs Felix health checks by reflection: the core needs no health check library, and a component may bring any
/// version of it. Thread-safe.
final class FelixHealthChecks {
    static final String SERVICE = "org.apache.felix.hc.api.HealthCheck";

    private final ServicePoll<String> poll;

    /// @param timeout after which a check without progress has failed
    FelixHealthChecks(BundleContext context, Supplier<Duration> timeout) {
        this.poll = new ServicePoll<>(
                context,
                "health check",
                timeout,
                FelixHealthChecks::ask,
                why -> "has a health check that failed: " + why);
    }

    /// @return what is wrong, or an empty string; nothing if the check has never responded yet
    Optional<String> problem(ServiceReference<?> reference) {
        return poll.result(reference, Duration.ZERO);
    }

    /// The worst result of a bundle's checks, unless all pass.
    Optional<Verdict> verdict(Bundle bundle) {
        return new BundleTraits(bundle)
                .registered(SERVICE).stream()
                        .map(reference -> problem(reference)
                                .map(problem -> new Verdict(problem.isEmpty() ? Kind.READY : Kind.FAILED, problem))
                                .orElse(new Verdict(Kind.STARTING, "has a health check that has not responded yet")))
                        .filter(verdict -> !verdict.isReady())
                        .max(Comparator.comparing(Verdict::kind))
                        .map(verdict -> new Verdict(verdict.kind(), BundleTraits.id(bundle) + " " + verdict.problem()));
    }

    private static String ask(Object check) throws ReflectiveOperationException {
        if (check == null) {
            return "";
        }
        Object result = ServicePoll.invoke(check, "execute");
        return Boolean.TRUE.equals(ServicePoll.invoke(result, "isOk")) ? "" : "reports " + result;
    }
}
