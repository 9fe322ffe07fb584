package network.mycelium.kubernetes.core.workload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.component.director.file.FileDocumentReader;
import network.mycelium.kubernetes.core.api.DeleteOptions;
import network.mycelium.kubernetes.core.api.GarbageCollector;
import network.mycelium.kubernetes.core.api.ObjectApi;
import network.mycelium.kubernetes.core.api.WriteOptions;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.Manifests;
import network.mycelium.kubernetes.core.schema.PatchType;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.MemoryStore;
import network.mycelium.kubernetes.core.store.ObjectChange;
import network.mycelium.kubernetes.core.store.ObjectStore;
import network.mycelium.kubernetes.core.workload.control.WorkloadController;
import network.mycelium.kubernetes.core.workload.policy.WorkloadPolicy;
import network.mycelium.kubernetes.core.workload.sign.Signer;

/// The verbs, the policy and the controller over a store in memory, [SimulatedContainers] and a clock of their own.
public final class SimulatedCluster {
    private static final int ROUNDS = 12;

    final SimulatedContainers natives = new SimulatedContainers();
    final MemoryStore store = new MemoryStore();
    final List<String> warnings = new ArrayList<>();
    Instant now = Instant.parse("2030-01-01T00:00:00Z");
    boolean hasMajority = true;
    boolean asTenant;
    boolean isCollecting = true;
    List<String> problems = List.of();
    /// Objects that the controller's view lacks, although nobody deleted them.
    final Set<ObjectKey> lost = new HashSet<>();

    private long uids;
    private final Supplier<UUID> nextUid = () -> new UUID(0, ++uids);
    final ControllerWrites writes = new ControllerWrites(store, () -> now, nextUid);
    final ObjectApi api = new ObjectApi(store, new WorkloadPolicy(natives), () -> now, nextUid);
    private final GarbageCollector collector = new GarbageCollector(store, writes, () -> now);
    private WorkloadController controller;

    SimulatedCluster() {
        collector.pass();
        failOver(Runnable::run);
    }

    /// Another node is elected, which remembers nothing.
    void failOver(Executor operations) {
        var view = new FaultyStore();
        var signer = new Signer(natives, operations, operations, () -> now, () -> {});
        controller = new WorkloadController(view, writes, natives, signer, () -> now);
    }

    /// One pass, a second later.
    void pass() {
        now = now.plusSeconds(1);
        if (isCollecting) {
            collector.pass();
        }
        problems = controller.pass().problems();
    }

    void step() {
        pass();
        natives.advance(now);
    }

    void settle() {
        for (int i = 0; i < ROUNDS; i++) {
            step();
        }
        assertThat(problems).noneMatch(problem -> problem.contains("Exception"));
    }

    WriteOptions options() {
        return new WriteOptions("test", false, true, FieldValidation.STRICT, asTenant, warnings::add);
    }

    /// Creates or replaces the objects of a manifest, which may omit `apiVersion`.
    void apply(String yaml) {
        for (String part : yaml.split("(?m)^---\n")) {
            Kind kind = Stream.of(Kind.values())
                    .filter(each -> part.startsWith("kind: %s\n".formatted(each.kindName())))
                    .findFirst()
                    .orElseThrow();
            JsonObject object = new Manifests(new FileDocumentReader())
                    .read("test.yaml", "apiVersion: %s\n%s".formatted(kind.apiVersion(), part))
                    .getFirst()
                    .object();
            var key = new ObjectKey(
                    kind,
                    object.child("metadata")
                            .getOrDefault("namespace", "default")
                            .toString(),
                    Metadata.name(object));
            if (store.get(key).isEmpty()) {
                api.create(kind, key.namespace(), object, options());
            } else {
                api.update(key, "", object, options());
            }
        }
    }

    void patch(Kind kind, String name, String json) {
        api.patch(key(kind, name), "", PatchType.MERGE, json.getBytes(UTF_8), options());
    }

    void delete(Kind kind, String name) {
        api.delete(key(kind, name), DeleteOptions.BACKGROUND);
    }

    static ObjectKey key(Kind kind, String name) {
        return new ObjectKey(kind, "default", name);
    }

    public static String instance(Kind kind, String name) {
        return NativeNames.instance(key(kind, name));
    }

    JsonObject get(Kind kind, String name) {
        return store.get(key(kind, name)).orElseThrow();
    }

    List<String> names(Kind kind) {
        return store.list(kind, "").stream().map(Metadata::name).toList();
    }

    JsonObject signed(Kind kind, String name) {
        return natives.signed.getOrDefault(instance(kind, name), JsonObject.EMPTY);
    }

    static JsonObject condition(JsonObject object, String type) {
        return object.children("status", "conditions").stream()
                .filter(each -> each.text("type").equals(type))
                .findFirst()
                .orElse(JsonObject.EMPTY);
    }

    List<String> events() {
        return store.list(Kind.EVENT, "").stream()
                .map(event -> event.text("reason") + ": " + event.text("message"))
                .toList();
    }

    /// A workload with one container `main`, whose pods have the label `app`.
    ///
    /// @param spec further fields of the workload, `pod` of its pods and `container` of that
    /// container, each in YAML's
    ///     flow style without braces
    public static String workload(String kind, String name, String spec, String pod, String container) {
        String image = container.contains("image:") ? "" : "image: nginx, ";
        String selector = kind.equals("Job") ? "" : "selector: {matchLabels: {app: %s}}, ".formatted(name);
        return """
                kind: %s
                metadata: {name: %s}
                spec: {%stemplate: {metadata: {labels: {app: %s}}, spec: {containers: [{name: main, %s%s}], %s}}, %s}
                """.formatted(kind, name, selector, name, image, container, pod, spec)
                .replace(", }", "}");
    }

    private final class FaultyStore implements ObjectStore {
        @Override
        public void sync() {
            if (!hasMajority) {
                throw StatusException.unavailable("no majority");
            }
        }

        @Override
        public Optional<JsonObject> get(ObjectKey key) {
            return store.get(key).filter(_ -> !lost.contains(key));
        }

        @Override
        public List<JsonObject> list(Kind kind, String namespace) {
            return store.list(kind, namespace).stream()
                    .filter(object -> !lost.contains(ObjectKey.of(object)))
                    .toList();
        }

        @Override
        public boolean wasDeleted(ObjectKey key) {
            return store.wasDeleted(key);
        }

        @Override
        public long stamp(Kind kind, String namespace) {
            return 31 * store.stamp(kind, namespace) + lost.hashCode();
        }

        @Override
        public long revision() {
            return store.revision();
        }

        @Override
        public JsonObject put(JsonObject object, long version) {
            return store.put(object, version);
        }

        @Override
        public void remove(ObjectKey key, long version) {
            store.remove(key, version);
        }

        @Override
        public boolean isWritable() {
            return true;
        }

        @Override
        public Runnable listen(Consumer<ObjectChange> listener) {
            return store.listen(listener);
        }
    }
}
