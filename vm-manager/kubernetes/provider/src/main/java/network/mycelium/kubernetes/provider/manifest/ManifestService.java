package network.mycelium.kubernetes.provider.manifest;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import network.mycelium.component.document.SourceReader;
import network.mycelium.containers.manifest.ManifestDeployer;
import network.mycelium.kubernetes.core.api.DeleteOptions;
import network.mycelium.kubernetes.core.api.ObjectApi;
import network.mycelium.kubernetes.core.api.WriteOptions;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.Manifests;
import network.mycelium.kubernetes.core.schema.ObjectRules;
import network.mycelium.kubernetes.core.store.ObjectView;
import network.mycelium.kubernetes.provider.manifest.ManifestSet.Entry;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Applies manifests by server-side apply: first all of them to a copy of the objects, and then to the objects.
@Component
public final class ManifestService implements ManifestDeployer {
    private static final String MANAGER = "mycelium";
    private static final Duration POLL = Duration.ofMillis(100);

    private final ObjectApi api;
    private final Manifests reader;

    @Activate
    public ManifestService(@Reference ObjectApi api, @Reference SourceReader sources) {
        this.api = api;
        this.reader = new Manifests(sources);
    }

    @Override
    public List<Outcome> apply(Map<String, String> files, String namespace, boolean dryRun, Consumer<String> warnings) {
        var set = new ManifestSet(reader, files, namespace);
        ObjectApi copy = copy();
        List<Outcome> tried = new ArrayList<>();
        set.check(
                set.entries(),
                entry -> tried.add(apply(copy, entry, warning -> warnings.accept(entry.place() + ": " + warning))));
        return dryRun ? tried : writeAll(set.entries(), entry -> apply(api, entry, _ -> {}));
    }

    /// As for a native deployment, the file overrides what other clients have set.
    private static Outcome apply(ObjectApi target, Entry entry, Consumer<String> warnings) {
        // This names all unknown fields, and more clearly than server-side apply does.
        ObjectRules.normalize(entry.key().kind(), entry.object(), FieldValidation.STRICT, warnings);
        Optional<JsonObject> before = target.view().get(entry.key());
        ObjectApi.Applied applied = target.apply(
                entry.key(),
                "",
                entry.object(),
                new WriteOptions(MANAGER, false, true, FieldValidation.STRICT, false, warnings));
        boolean same = before.map(ManifestService::content).equals(Optional.of(content(applied.object())));
        return outcome(entry.key(), applied.created() ? "created" : same ? "unchanged" : "configured");
    }

    private static JsonObject content(JsonObject object) {
        return object.without("status")
                .with("metadata", object.child("metadata").without("resourceVersion", "managedFields"));
    }

    @Override
    public List<Outcome> delete(Map<String, String> files, String namespace) {
        var set = new ManifestSet(reader, files, namespace);
        ObjectApi copy = copy();
        List<Entry> present = set.entries().reversed().stream()
                .filter(entry -> copy.view().get(entry.key()).isPresent())
                .toList();
        set.check(present, entry -> delete(copy, entry.key(), set));
        if (present.isEmpty()) {
            throw new IllegalArgumentException("No object of %s exists.".formatted(String.join(", ", files.keySet())));
        }
        return writeAll(present, entry -> delete(api, entry.key(), set));
    }

    private static Outcome delete(ObjectApi target, ObjectKey key, ManifestSet set) {
        if (key.kind() == Kind.PERSISTENT_VOLUME_CLAIM
                || key.kind() == Kind.NAMESPACE && isInUse(key.name(), target.view(), set)) {
            return outcome(key, "retained");
        }
        target.delete(key, DeleteOptions.BACKGROUND);
        return outcome(key, "deleted");
    }

    /// Whether deleting a namespace would delete a volume claim, or an object that a user created in another way.
    private static boolean isInUse(String namespace, ObjectView view, ManifestSet set) {
        return namespace.equals("default")
                || namespace.startsWith("kube-")
                || !view.list(Kind.PERSISTENT_VOLUME_CLAIM, namespace).isEmpty()
                || Arrays.stream(Kind.values())
                        .filter(kind -> kind.isNamespaced() && kind.treatment() == Kind.Treatment.IMPLEMENTED)
                        .flatMap(kind -> view.list(kind, namespace).stream())
                        .anyMatch(object -> Metadata.owners(object).isEmpty() && !set.contains(ObjectKey.of(object)));
    }

    private ObjectApi copy() {
        try {
            return api.onCopy();
        } catch (StatusException e) {
            throw new IllegalStateException(e.getMessage() + "\nNothing was changed.", e);
        }
    }

    private static List<Outcome> writeAll(List<Entry> entries, Function<Entry, Outcome> write) {
        List<Outcome> outcomes = new ArrayList<>();
        for (Entry entry : entries) {
            try {
                outcomes.add(write.apply(entry));
            } catch (StatusException e) {
                throw new IllegalStateException(
                        "%s: %s\nThe command stopped after %d of %d objects. You can run it again."
                                .formatted(entry.place(), e.getMessage(), outcomes.size(), entries.size()),
                        e);
            }
        }
        return outcomes;
    }

    private static Outcome outcome(ObjectKey key, String action) {
        return new Outcome(resource(key.kind()), key.namespace(), key.name(), action);
    }

    private static String resource(Kind kind) {
        return kind.group().isEmpty() ? kind.singular() : kind.singular() + "." + kind.group();
    }

    @Override
    public void awaitReady(List<Outcome> applied, Duration timeout, Consumer<String> progress)
            throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (Outcome outcome : applied) {
            for (Kind kind : Kind.values()) {
                if (resource(kind).equals(outcome.resource())) {
                    await(new ObjectKey(kind, outcome.namespace(), outcome.name()), deadline, progress);
                }
            }
        }
    }

    private void await(ObjectKey key, long deadline, Consumer<String> progress) throws InterruptedException {
        String name = resource(key.kind()) + "/" + key.name();
        String reported = "";
        // A job may be deleted as soon as it has finished.
        for (Optional<JsonObject> object; (object = api.view().get(key)).isPresent(); Thread.sleep(POLL)) {
            Readiness now = Readiness.of(key.kind(), object.get());
            if (now.state() == Readiness.State.READY) {
                return;
            }
            boolean failed = now.state() == Readiness.State.FAILED;
            if (failed || System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(
                        "%s %s: %s. The objects remain applied. See `services`, or `kubectl describe -n %s %s`."
                                .formatted(
                                        name,
                                        failed ? "has failed" : "is not ready in time",
                                        now.detail().replaceFirst("\\.$", ""),
                                        key.namespace(),
                                        name));
            }
            if (!now.detail().equals(reported)) {
                reported = now.detail();
                progress.accept(name + ": " + reported);
            }
        }
    }
}
