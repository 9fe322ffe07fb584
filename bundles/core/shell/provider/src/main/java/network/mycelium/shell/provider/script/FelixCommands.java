package network.mycelium.shell.provider.script;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.node.command.UsageException;
import network.mycelium.shell.provider.command.CommandFailure;
import network.mycelium.support.web.WebClient;
import network.mycelium.support.web.WebRequest;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkEvent;
import org.osgi.framework.wiring.FrameworkWiring;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/// The life cycle commands of scope `felix`, ranked above those of gogo.command. Those return a failure as if it were a
/// result, `refresh` throws without arguments, and `resolve` reports the opposite of what happened.
@Component(
        service = FelixCommands.class,
        property = {
            "service.ranking:Integer=1",
            "osgi.command.scope=felix",
            "osgi.command.function=install",
            "osgi.command.function=start",
            "osgi.command.function=stop",
            "osgi.command.function=update",
            "osgi.command.function=uninstall",
            "osgi.command.function=resolve",
            "osgi.command.function=refresh"
        })
public final class FelixCommands {
    private static final WebClient CLIENT = WebClient.ofHost();
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_REDIRECTS = 20;

    private final BundleContext framework;

    @Activate
    public FelixCommands(BundleContext context) {
        this.framework = context.getBundle(Constants.SYSTEM_BUNDLE_ID).getBundleContext();
    }

    @Descriptor("install bundles until the node restarts; `component load` installs them for good")
    public String install(CommandSession session, @Descriptor("files or URLs") String[] locations) {
        List<String> ids = new ArrayList<>();
        each(
                "install",
                locations,
                location -> ids.add(
                        Long.toString(installFrom(url(session, location)).getBundleId())));
        return (ids.size() == 1 ? "Bundle ID: " : "Bundle IDs: ") + String.join(", ", ids);
    }

    @Descriptor("start bundles")
    public void start(
            CommandSession session,
            @Descriptor("do not mark them as started")
                    @Parameter(
                            names = {"-t", "--transient"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean isTransient,
            @Descriptor("use the declared activation policy")
                    @Parameter(
                            names = {"-p", "--policy"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean policy,
            @Descriptor("ids, symbolic names, files or URLs") String[] bundles) {
        int options = (isTransient ? Bundle.START_TRANSIENT : 0) | (policy ? Bundle.START_ACTIVATION_POLICY : 0);
        each("start", bundles, name -> {
            Bundle bundle = name.contains(":") || name.contains("/") || name.endsWith(".jar")
                    ? installFrom(url(session, name))
                    : find(name);
            bundle.start(options);
        });
    }

    @Descriptor("stop bundles")
    public void stop(
            @Descriptor("do not mark them as stopped")
                    @Parameter(
                            names = {"-t", "--transient"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean isTransient,
            @Descriptor("ids or symbolic names") Object[] bundles) {
        each("stop", bundles, bundle -> find(bundle).stop(isTransient ? Bundle.STOP_TRANSIENT : 0));
    }

    @Descriptor("update a bundle from its location")
    public void update(@Descriptor("id or symbolic name") Object bundle) {
        each("update", new Object[] {bundle}, one -> find(one).update());
    }

    @Descriptor("update a bundle from a file or URL")
    public void update(
            CommandSession session,
            @Descriptor("id or symbolic name") Object bundle,
            @Descriptor("file or URL") String location) {
        each("update", new Object[] {bundle}, one -> {
            try (InputStream in = open(url(session, location))) {
                find(one).update(in);
            }
        });
    }

    @Descriptor("uninstall bundles")
    public void uninstall(@Descriptor("ids or symbolic names") Object[] bundles) {
        each("uninstall", bundles, bundle -> find(bundle).uninstall());
    }

    @Descriptor("resolve bundles")
    public void resolve(@Descriptor("ids or symbolic names; none for all") Object[] bundles) {
        List<Bundle> wanted = bundles.length == 0 ? List.of(framework.getBundles()) : findAll(bundles);
        if (!wiring().resolveBundles(wanted)) {
            String unresolved = wanted.stream()
                    .filter(bundle -> bundle.getState() == Bundle.INSTALLED)
                    .map(Bundle::toString)
                    .collect(Collectors.joining(", "));
            throw failure("Cannot resolve %s. `felix:start ID` shows why.".formatted(unresolved));
        }
    }

    @Descriptor("rewire bundles and those that depend on them, and wait for it")
    public void refresh(
            @Descriptor("ids or symbolic names; none for all updated and uninstalled ones") Object[] bundles)
            throws InterruptedException {
        List<Bundle> wanted = bundles.length == 0 ? List.copyOf(wiring().getRemovalPendingBundles()) : findAll(bundles);
        List<Bundle> possible = wanted.stream().filter(this::sparesFramework).toList();
        if (bundles.length > 0 && possible.size() < wanted.size()) {
            throw failure("Refreshing the system bundle or a framework extension would stop the node."
                    + " Use `node stop`, and start it again.");
        }
        var done = new CountDownLatch(1);
        wiring().refreshBundles(possible, event -> {
            if (event.getType() == FrameworkEvent.PACKAGES_REFRESHED) {
                done.countDown();
            }
        });
        done.await();
    }

    /// An extension that is attached has the system bundle in its closure.
    private boolean sparesFramework(Bundle bundle) {
        return !wiring().getDependencyClosure(List.of(bundle)).contains(framework.getBundle());
    }

    private FrameworkWiring wiring() {
        return framework.getBundle().adapt(FrameworkWiring.class);
    }

    private List<Bundle> findAll(Object[] bundles) {
        return Stream.of(bundles).map(this::find).toList();
    }

    private Bundle find(Object given) {
        if (given instanceof Bundle bundle) {
            return bundle;
        }
        String name = String.valueOf(given);
        List<Bundle> found = Stream.of(framework.getBundles())
                .filter(bundle -> name.equals(Long.toString(bundle.getBundleId()))
                        || name.equals(bundle.getSymbolicName())
                        || name.equals(bundle.getLocation()))
                .toList();
        if (found.size() != 1) {
            throw failure(
                    found.isEmpty()
                            ? "There is no bundle %s; `lb -s` lists them.".formatted(name)
                            : "Several bundles are named %s; use an id: %s.".formatted(name, found));
        }
        return found.getFirst();
    }

    /// The framework would download without the node's proxy and certificate authorities.
    private Bundle installFrom(String url) throws BundleException, IOException {
        if (!isWeb(url) || framework.getBundle(url) != null) {
            return framework.installBundle(url);
        }
        try (InputStream in = open(url)) {
            return framework.installBundle(url, in);
        }
    }

    private static InputStream open(String url) throws IOException {
        return isWeb(url)
                ? CLIENT.open(new WebRequest("GET", URI.create(url), TIMEOUT).followRedirects(MAX_REDIRECTS))
                : URI.create(url).toURL().openStream();
    }

    private static boolean isWeb(String url) {
        return url.matches("https?:.*");
    }

    private static String url(CommandSession session, String location) {
        return location.matches("[a-z][a-z0-9+.-]+:.*")
                ? location
                : session.currentDir().resolve(location).toFile().toURI().toString();
    }

    private interface Action<T> {
        void apply(T target) throws BundleException, IOException;
    }

    /// Tries all targets, then fails with everything that went wrong.
    private static <T> void each(String verb, T[] targets, Action<T> action) {
        if (targets.length == 0) {
            throw new UsageException("Missing argument: the bundles to %s. See `help felix:%s`.".formatted(verb, verb));
        }
        List<String> problems = new ArrayList<>();
        for (T target : targets) {
            try {
                action.apply(target);
            } catch (BundleException | IOException | RuntimeException e) {
                problems.add("Cannot %s %s: %s".formatted(verb, target, reason(e)));
            }
        }
        if (!problems.isEmpty()) {
            throw failure(String.join("\n", problems));
        }
    }

    private static String reason(Throwable failure) {
        String own = failure.getMessage() == null ? failure.toString() : failure.getMessage();
        return failure.getCause() == null ? own : own + " (" + reason(failure.getCause()) + ")";
    }

    private static CommandFailure failure(String message) {
        return new CommandFailure(CommandFailure.EXIT, message, null);
    }
}
