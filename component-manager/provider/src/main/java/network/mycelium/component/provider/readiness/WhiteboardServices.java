package network.mycelium.component.provider.readiness;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import network.mycelium.component.provider.framework.BundleTraits;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.readiness.ExtenderFinding.Weight;
import network.mycelium.component.provider.readiness.Whiteboard.Cause;
import network.mycelium.component.provider.readiness.Whiteboard.Reason;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/// Whether the servlets and JAX-RS resources that a bundle registers are served. Thread-safe.
final class WhiteboardServices {
    private static final Logger LOG = System.getLogger(WhiteboardServices.class.getName());

    /// How long a report is trusted in which all is well. Building the DTOs is slow.
    private static final Duration GOOD_AGE = Duration.ofSeconds(10);

    private static final Duration BAD_AGE = Duration.ofMillis(250);

    private final BundleContext context;
    private final ServicePoll<WhiteboardReport> poll;
    private final AtomicReference<String> lastFailure = new AtomicReference<>();

    /// @param timeout after which a runtime without progress counts as unreadable
    WhiteboardServices(BundleContext context, Supplier<Duration> timeout) {
        this.context = context;
        this.poll = new ServicePoll<>(context, "whiteboard report", timeout, WhiteboardReport::of, this::unreadable);
    }

    private WhiteboardReport unreadable(String why) {
        if (!why.equals(lastFailure.getAndSet(why))) {
            LOG.log(Level.WARNING, "a whiteboard gives no report, so its services are not checked: {0}", why);
        }
        return WhiteboardReport.unreadable(why);
    }

    /// @param bundle is active
    List<ExtenderFinding> findings(Bundle bundle) {
        var traits = new BundleTraits(bundle);
        List<ExtenderFinding> findings = new ArrayList<>();
        for (Whiteboard board : Whiteboard.values()) {
            List<ServiceReference<?>> services = traits.registered().stream()
                    .filter(one -> board.marker(one).isPresent())
                    .toList();
            List<ServiceReference<?>> runtimes = services.isEmpty() ? List.of() : runtimes(board);
            // Mycelium's own bundles offer servlets to the component http, which is optional and has its own checks.
            if (services.isEmpty()
                    || !(traits.isForeign() || runtimes.stream().anyMatch(WhiteboardServices::isForeign))) {
                continue;
            }
            List<ExtenderFinding> found = findings(traits, board, services, runtimes, GOOD_AGE);
            findings.addAll(
                    found.stream().allMatch(one -> one.weight() == Weight.OPTIONAL)
                            ? found
                            : findings(traits, board, services, runtimes, BAD_AGE));
        }
        return findings;
    }

    private static boolean isForeign(ServiceReference<?> runtime) {
        Bundle bundle = runtime.getBundle();
        return bundle != null && new BundleTraits(bundle).isForeign();
    }

    private List<ServiceReference<?>> runtimes(Whiteboard board) {
        List<ServiceReference<?>> all = new ArrayList<>();
        try {
            for (String type : board.runtimes()) {
                ServiceReference<?>[] some = context.getAllServiceReferences(type, null);
                all.addAll(some == null ? List.of() : List.of(some));
            }
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("There is no filter", e);
        }
        return all;
    }

    private List<ExtenderFinding> findings(
            BundleTraits traits,
            Whiteboard board,
            List<ServiceReference<?>> services,
            List<ServiceReference<?>> runtimes,
            Duration age) {
        List<WhiteboardReport> reports = runtimes.stream()
                .flatMap(runtime -> poll.result(runtime, age).stream())
                .toList();
        List<ExtenderFinding> findings = new ArrayList<>();
        for (ServiceReference<?> service : services) {
            Long id = (Long) service.getProperty(Constants.SERVICE_ID);
            String marker = board.marker(service).orElse("");
            if (marker.isEmpty()
                    || reports.stream().anyMatch(report -> report.serving().contains(id))) {
                continue;
            }
            String name =
                    "its %s whiteboard service %s is not served".formatted(board.title, describe(service, marker));
            Optional<Integer> code = reports.stream()
                    .map(report -> report.failures().get(id))
                    .filter(Objects::nonNull)
                    .findFirst();
            if (code.isPresent()) {
                findings.add(failure(traits, service, name, board.reason(code.get()), board, marker));
            } else if (board.isEndpoint(marker)) {
                findings.add(unlisted(board, name, runtimes.isEmpty(), reports)
                        .optionalIf(mayBeUnserved(traits, board) || isFallback(service)));
            }
        }
        return findings;
    }

    private static String describe(ServiceReference<?> service, String marker) {
        Object value = service.getProperty(marker);
        Object name = service.getProperty("component.name") instanceof String component
                ? component
                : ((String[]) service.getProperty(Constants.OBJECTCLASS))[0];
        return "%s (%s=%s)"
                .formatted(name, marker, value instanceof Object[] several ? Arrays.toString(several) : value);
    }

    private static ExtenderFinding unlisted(
            Whiteboard board, String name, boolean absent, List<WhiteboardReport> reports) {
        if (absent) {
            return ExtenderFinding.waiting(
                    "%s: no such whiteboard runs; load one, such as the feature %s, or see `node log`"
                            .formatted(name, board.features));
        }
        return reports.stream()
                .map(WhiteboardReport::unreadable)
                .filter(why -> !why.isEmpty())
                .findFirst()
                .map(why -> ExtenderFinding.starting(
                                name + " as far as is known; the whiteboard's report failed: " + why)
                        .as(Weight.OPTIONAL))
                .orElseGet(() -> ExtenderFinding.starting(name + " yet: no whiteboard has picked it up"));
    }

    private static boolean mayBeUnserved(BundleTraits traits, Whiteboard board) {
        return !traits.isForeign()
                || traits.isUsedAsLibrary()
                || board.apis().stream().anyMatch(traits::importsOnlyOptionally);
    }

    private static boolean isFallback(ServiceReference<?> service) {
        return service.getProperty(Constants.SERVICE_RANKING) instanceof Integer ranking && ranking < 0;
    }

    private ExtenderFinding failure(
            BundleTraits traits,
            ServiceReference<?> service,
            String name,
            Reason reason,
            Whiteboard board,
            String marker) {
        String text = name + ": " + reason.text();
        if (reason.cause() == Cause.THREW) {
            return ExtenderFinding.failed(text, null);
        }
        // Defaults are there to be replaced, and a version that starts beside another takes over when that stops.
        boolean expected = reason.cause() == Cause.SHADOWED
                && (isFallback(service) || marker.endsWith(".context.path") || hasOtherVersion(traits.bundle()));
        // A filter or an extension may wait for an application that nobody has loaded.
        boolean idle = reason.cause() == Cause.WAITS
                && (!board.isEndpoint(marker) || !traits.isForeign() || isFallback(service));
        return ExtenderFinding.waiting(text)
                .as(reason.cause() == Cause.INVALID ? Weight.FINAL : Weight.PENDING)
                .optionalIf(expected || idle);
    }

    private boolean hasOtherVersion(Bundle bundle) {
        return Arrays.stream(context.getBundles())
                .anyMatch(other -> !other.equals(bundle)
                        && Objects.equals(other.getSymbolicName(), bundle.getSymbolicName())
                        && InstalledBundles.isStarted(other));
    }
}
