package network.mycelium.kubernetes.provider.node;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import network.mycelium.component.document.SourceReader;
import network.mycelium.https.HttpsServers;
import network.mycelium.kubernetes.core.api.ObjectApi;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.BodyReader;
import network.mycelium.kubernetes.core.store.CachedStore;
import network.mycelium.kubernetes.provider.server.ApiServer;
import network.mycelium.kubernetes.provider.server.PodStreams;
import network.mycelium.kubernetes.provider.server.WriteAudit;
import network.mycelium.kubernetes.provider.store.SignedStore;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Gauge;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.setting.UnusableSettings;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// The listener of the Kubernetes API. If it cannot listen, the component stays active and `node health` gives the
/// reason.
@Component(
        immediate = true,
        configurationPid = KubernetesConfig.PID,
        service = {ServerComponent.class, HealthCheck.class, MetricSource.class, UnusableSettings.class})
@Designate(ocd = KubernetesConfig.class)
public final class ServerComponent implements ApiServer.Backend, HealthCheck, MetricSource, UnusableSettings {
    private static final Logger LOG = System.getLogger(ServerComponent.class.getName());
    private static final int REPORTED_KEYS = 5;

    private final KubernetesConfig config;
    private final Metrics metrics = new Metrics();
    private final Labelled<Gauge> objects =
            metrics.gauge("mycelium_kubernetes_objects", "Objects in this node's view.", "resource");
    private final Map<Kind, Integer> counted = new EnumMap<>(Kind.class);
    private final CountDownLatch started = new CountDownLatch(1);
    private final ApiServer server;
    private HttpsServers.Listener listener;
    /// Why it does not listen.
    private String failure;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile StoreComponent storage;

    private volatile ObjectApi api;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile PodStreams streams;

    @Activate
    public ServerComponent(KubernetesConfig config, @Reference HttpsServers servers, @Reference SourceReader yaml) {
        this.config = config;
        server = new ApiServer(this, new BodyReader(yaml), Clock.systemUTC(), metrics);
        metrics.gauge(
                "mycelium_kubernetes_object_bytes",
                "Size of all objects as JSON.",
                () -> loaded().map(SignedStore::bytes).orElse(0L));
        metrics.gauge(
                "mycelium_kubernetes_ignored_values",
                "Keys whose stored state is unsigned, outdated or missing.",
                () -> loaded().map(store -> store.ignored().size()).orElse(0));
        try {
            listener = servers.listen(config.host(), Math.clamp(config.port(), 0, 0xffff), server);
            LOG.log(Level.INFO, "the Kubernetes API listens on {0}", url());
        } catch (IOException e) {
            failure = "The Kubernetes API does not listen on %s port %d: %s"
                    .formatted(config.host(), config.port(), e.getMessage());
            LOG.log(Level.ERROR, failure);
        }
    }

    Optional<SignedStore> loaded() {
        return Optional.ofNullable(storage).filter(StoreComponent::isLoaded).map(component -> component.store);
    }

    StoreComponent storage() {
        StoreComponent current = storage;
        if (current == null) {
            throw StatusException.unavailable("this node belongs to no network; `mycelium network init` creates one");
        }
        if (!current.isLoaded()) {
            throw StatusException.unavailable(
                    current.problems().stream().findFirst().orElse("this node is still reading the objects"));
        }
        return current;
    }

    @Override
    public CachedStore store() {
        return storage().store;
    }

    @Override
    public ObjectApi api() {
        storage();
        return present(api);
    }

    @Override
    public PodStreams streams() {
        return present(streams);
    }

    @Override
    public WriteAudit audit() {
        return storage().audit;
    }

    private static <T> T present(T service) {
        if (service == null) {
            throw StatusException.unavailable(
                    "the component kubernetes is starting, or the component containers is not active");
        }
        return service;
    }

    /// Waits until the server has answered requests once, or for the timeout.
    void awaitStart(Duration timeout) throws InterruptedException {
        if (!started.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            LOG.log(Level.DEBUG, "the Kubernetes API is still starting");
        }
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    synchronized void bindApi(ObjectApi bound) {
        api = bound;
        started.countDown();
    }

    synchronized void unbindApi(ObjectApi unbound) {
        if (api == unbound) {
            api = null;
        }
    }

    /// @throws IllegalStateException if it does not listen
    HttpsServers.Listener listener() {
        if (listener == null) {
            throw new IllegalStateException(
                    failure + ". Correct the settings with `node config " + KubernetesConfig.PID + "`.");
        }
        return listener;
    }

    /// The address for a client on this host.
    String url() {
        String host = List.of("0.0.0.0", "::").contains(config.host()) ? "127.0.0.1" : config.host();
        return "https://%s:%d"
                .formatted(
                        host.contains(":") ? "[" + host + "]" : host, listener().port());
    }

    Map<String, Object> status() {
        Optional<SignedStore> store = loaded();
        Map<String, Object> status = new LinkedHashMap<>();
        status.put("listens", listener == null ? Optional.empty() : Optional.of(url()));
        status.put("ready", listener != null && store.isPresent() && api != null);
        status.put("writable", store.map(SignedStore::isWritable).orElse(false));
        status.put("objects", store.map(ServerComponent::count).orElse(0));
        status.put("bytes", store.map(SignedStore::bytes).orElse(0L));
        status.put("maxBytes", store.map(SignedStore::maxBytes).orElse(0L));
        status.put("revision", store.map(SignedStore::revision).orElse(0L));
        status.put("watches", server.watches());
        status.put("ignored", store.map(found -> found.ignored().size()).orElse(0));
        status.put("problem", look().problems().stream().map(Problem::problem).findFirst());
        return status;
    }

    private static int count(SignedStore store) {
        return Arrays.stream(Kind.values()).mapToInt(store.cache()::count).sum();
    }

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        if (failure != null) {
            problems.add(new Problem(
                    failure,
                    "Correct the settings with `node config %s`, or free the port.".formatted(KubernetesConfig.PID)));
        }
        StoreComponent current = storage;
        if (current == null) {
            return new Finding("waits for a network", problems);
        }
        current.problems()
                .forEach(problem -> problems.add(new Problem(
                        "Kubernetes objects: " + problem,
                        "Check `spore status` and `network status`. Running workloads are not affected.")));
        current.audit
                .problem()
                .ifPresent(problem ->
                        problems.add(new Problem("Kubernetes objects: " + problem, "Check the disk of this node.")));
        SignedStore store = current.store;
        store.ignored().entrySet().stream()
                .limit(REPORTED_KEYS)
                .forEach(
                        entry -> problems.add(
                                new Problem(
                                        "the stored state of %s is ignored: %s"
                                                .formatted(TerminalText.line(entry.getKey()), entry.getValue()),
                                        "An operator node restores an object that it knows. Otherwise run `kubernetes adopt` after `spore restore`, or delete the key.")));
        if (store.bytes() > store.maxBytes() / 10 * 9) {
            problems.add(new Problem(
                    "the Kubernetes objects use %d%% of their limit".formatted(store.bytes() * 100 / store.maxBytes()),
                    "Delete objects, or raise max.mib of %s.".formatted(KubernetesConfig.PID)));
        }
        return new Finding(count(store) + " objects", problems);
    }

    @Override
    public synchronized List<Metric> read() {
        Optional<SignedStore> store = loaded();
        for (Kind kind : Kind.values()) {
            int now = store.map(found -> found.cache().count(kind)).orElse(0);
            objects.with(kind.plural()).add(now - Objects.requireNonNullElse(counted.put(kind, now), 0));
        }
        return metrics.read();
    }

    @Override
    public Map<String, String> unusable() {
        return failure == null
                ? Map.of()
                : Map.of(KubernetesConfig.PID + "/host", failure, KubernetesConfig.PID + "/port", failure);
    }

    @Deactivate
    void close() {
        if (listener != null) {
            listener.close();
        }
    }
}
