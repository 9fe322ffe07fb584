package network.mycelium.kubernetes.provider.manifest;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.Manifests;

/// The objects of some files, in the order in which they are applied, and the errors found in them. For one thread.
final class ManifestSet {
    private static final int MAX_ERRORS = 20;

    private final List<Entry> entries = new ArrayList<>();
    private final Map<ObjectKey, Entry> byKey = new HashMap<>();
    private final List<String> errors = new ArrayList<>();

    /// @param place the file and the line
    record Entry(String place, ObjectKey key, JsonObject object) {}

    /// @param namespace of all objects; empty for each object's own
    ManifestSet(Manifests reader, Map<String, String> files, String namespace) {
        files.forEach((file, text) -> {
            try {
                for (Manifests.Document document : reader.read(file, text)) {
                    String place = "%s, line %d".formatted(file, document.line());
                    attempt(place, () -> add(place, document.object(), namespace));
                }
            } catch (StatusException e) {
                errors.add(e.getMessage());
            }
        });
        if (entries.isEmpty() && errors.isEmpty()) {
            errors.add("There is no object in %s.".formatted(String.join(", ", files.keySet())));
        }
        entries.sort(Comparator.comparingInt(entry -> rank(entry.key().kind())));
    }

    /// A workload starts after the objects that configure, limit and protect it.
    private static int rank(Kind kind) {
        return switch (kind) {
            case NAMESPACE -> 0;
            case RESOURCE_QUOTA, NETWORK_POLICY -> 1;
            case POD, DEPLOYMENT, STATEFUL_SET, DAEMON_SET, JOB, CRON_JOB -> 3;
            case INGRESS -> 4;
            default -> 2;
        };
    }

    private void add(String place, JsonObject object, String namespace) {
        Kind kind = Kind.of(object)
                .orElseThrow(() -> StatusException.badRequest("no matches for kind \"%s\" in version \"%s\""
                        .formatted(object.text("kind"), object.text("apiVersion"))));
        if (Metadata.name(object).isEmpty()) {
            throw StatusException.badRequest("metadata.name is not set");
        }
        String own = Metadata.namespace(object);
        if (kind.isNamespaced() && !own.isEmpty() && !namespace.isEmpty() && !own.equals(namespace)) {
            throw StatusException.badRequest(
                    "the object's namespace \"%s\" differs from --namespace \"%s\"".formatted(own, namespace));
        }
        String chosen = !own.isEmpty() ? own : namespace.isEmpty() ? "default" : namespace;
        var entry = new Entry(place, new ObjectKey(kind, chosen, Metadata.name(object)), object);
        Entry earlier = byKey.putIfAbsent(entry.key(), entry);
        if (earlier != null) {
            throw StatusException.badRequest("%s \"%s\" is already defined in %s"
                    .formatted(kind.kindName(), entry.key().name(), earlier.place()));
        }
        entries.add(entry);
    }

    boolean contains(ObjectKey key) {
        return byKey.containsKey(key);
    }

    List<Entry> entries() {
        return entries;
    }

    /// Tries a write for each entry.
    ///
    /// @throws IllegalArgumentException with all errors of the files and of the writes
    void check(List<Entry> chosen, Consumer<Entry> trial) {
        chosen.forEach(entry -> attempt(entry.place(), () -> trial.accept(entry)));
        if (!errors.isEmpty()) {
            List<String> lines = new ArrayList<>(errors.subList(0, Math.min(errors.size(), MAX_ERRORS)));
            if (errors.size() > MAX_ERRORS) {
                lines.add("There are %d more errors.".formatted(errors.size() - MAX_ERRORS));
            }
            lines.add("Nothing was changed.");
            throw new IllegalArgumentException(String.join("\n", lines));
        }
    }

    private void attempt(String place, Runnable step) {
        try {
            step.run();
        } catch (StatusException e) {
            errors.add(place + ": " + e.getMessage());
        }
    }
}
